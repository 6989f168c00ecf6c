package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.LeaderAction;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon transfer-leader}: hands leadership over to another voter. */
@Command(
        name = "transfer-leader",
        description = {
            "Makes another voter the leader, for example before maintenance.",
            "Running transactions pause for a moment and continue.",
        },
        exitCodeList = {
            "0:done, or it was the leader already",
            "1:refused, or the other voter did not take over",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so the leader may have changed; check with 'nemcon status'"
        })
public final class TransferLeaderCommand extends GroupTask {

    @Option(names = "--to", paramLabel = "HOST:PORT", description = "The new leader (default: any voter that answers).")
    private String to = "";

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            description = "The present leader. Refused if another node leads. Required without --to.")
    private String from = "";

    @Option(names = "--dry-run", description = "Change nothing; only say whether it would be tried.")
    private boolean dryRun;

    @Mixin
    private AnyPerson person = new AnyPerson();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        LeaderAction transfer = LeaderAction.run(
                client,
                person.operator(),
                from.isEmpty() ? null : WireEndpoint.parse(from),
                to.isEmpty() ? null : WireEndpoint.parse(to),
                dryRun);
        print(transfer::json, () -> out.println(transfer.leader() + " is the leader"));
        if (transfer.missed() != null) {
            say(transfer.missed() + " did not take over in time: 'nemcon member list' shows whether it lags behind");
            return ExitCodes.FAILED;
        }
        if (dryRun) {
            say(
                    transfer.begun()
                            ? "dry run: the transfer would be attempted; nothing was changed"
                            : "it is the leader" + " already");
        }
        return ExitCodes.DONE;
    }
}
