package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.MemberAction;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands that change the members of the group. They may be repeated without harm. */
abstract class MemberChange extends GroupTask {

    @Parameters(
            paramLabel = "HOST:PORT",
            description = "Address of the node, as the other nodes reach it (its node.address).")
    private String node = "";

    @Option(names = "--dry-run", description = "Change nothing; only say whether it would be done.")
    private boolean dryRun;

    @Mixin
    private AnyPerson person = new AnyPerson();

    private final MemberRequest.Verb verb;

    MemberChange(MemberRequest.Verb verb) {
        this.verb = verb;
    }

    /** Returns the exit code for a request that changes nothing. */
    int codeOfAlready() {
        return ExitCodes.DONE;
    }

    @Override
    protected final int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        MemberAction change = MemberAction.run(client, person.operator(), verb, WireEndpoint.parse(node), dryRun);
        if (isJson()) {
            printJson(change.json());
        } else if (change.changed() && !dryRun) {
            MemberTable.print(change.members(), out);
        }
        if (!change.changed()) {
            say(change.already() + "; nothing was changed");
            return codeOfAlready();
        }
        if (dryRun) {
            say("dry run: the change would be accepted; nothing was changed");
        }
        return ExitCodes.DONE;
    }
}
