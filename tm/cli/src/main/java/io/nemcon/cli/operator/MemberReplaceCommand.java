package io.nemcon.cli.operator;

import io.nemcon.admin.ReplaceAction;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon member replace}. */
@Command(
        name = "replace",
        description = {
            "Makes a voter count again after it has lost its disk.",
            "Start the node first, with an empty data.folder and its usual configuration. The command removes it, adds"
                    + " it as an observer, and promotes it when it has caught up."
        },
        exitCodeList = {
            "0:it is a working voter",
            "1:refused: it is an observer, does not answer, does not catch up, or the group would lose its majority",
            "2:wrong usage",
            "3:no leader answered; repeat the command when there is one",
            "4:the leader's answer was lost; repeat the command"
        })
final class MemberReplaceCommand extends GroupTask {

    @Parameters(
            paramLabel = "HOST:PORT",
            description = "Address of the node, as the other nodes reach it (its node.address).")
    private String node = "";

    @Option(names = "--dry-run", description = "Change nothing; only say whether it would be tried.")
    private boolean dryRun;

    @Mixin
    private AnyPerson person = new AnyPerson();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        ReplaceAction replacement = ReplaceAction.run(
                client, person.operator(), WireEndpoint.parse(node), dryRun, dryRun ? step -> {} : this::say);
        if (isJson()) {
            printJson(replacement.json());
        } else if (replacement.changed() && !dryRun) {
            MemberTable.print(replacement.members(), out);
        }
        if (!replacement.changed()) {
            say(node + " is a working voter already; nothing was changed");
        } else if (dryRun) {
            say("dry run: the replacement would be attempted; nothing was changed");
        }
        return ExitCodes.DONE;
    }
}
