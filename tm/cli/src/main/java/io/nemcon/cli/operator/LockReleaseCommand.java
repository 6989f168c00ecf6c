package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.LockJson;
import io.nemcon.admin.group.ReleaseAction;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon lock release}: takes a lock away from its holder. */
@Command(
        name = "release",
        description = {
            "Forcibly releases a lock, taking it away from its holder.",
            "The next waiter gets it with a higher fencing token, and the old holder can no longer commit under it."
                    + " Refused"
                    + " while committed transactions that rely on the lock are not finished in every database."
        },
        exitCodeList = {
            "0:released; with --dry-run: would be released",
            "1:refused, or those holders no longer hold it; with --dry-run: would be refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been released; check with 'nemcon lock show'"
        })
final class LockReleaseCommand extends GroupTask {

    @Parameters(paramLabel = "LOCK", description = "Name of the lock.")
    private String lock = "";

    @Option(
            names = "--force",
            required = true,
            description =
                    "Required, because the holder may still be working: its work outside transactions is not stopped.")
    @SuppressWarnings("unused")
    private boolean force;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description =
                    "The highest fencing token of the holders that 'nemcon lock show' lists. Required unless this is"
                            + " a dry run, so that no later holder can lose the lock.")
    private long token;

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        LockName name = new LockName(lock);
        ReleaseAction release = ReleaseAction.run(client, person.operator(), name, token, dryRun);
        String refusal = release.refusal();
        LockInfo before = release.before();
        if (isJson()) {
            printJson(release.json());
        }
        requireAccepted(refusal, dryRun);
        if (!isJson()) {
            Details details = new Details(out).line("lock", name + (dryRun ? " would be" : " is") + " taken away");
            if (before != null) {
                before.holders().forEach(holder -> details.line("from", LockText.claimant(before, holder)));
                details.line("token", String.valueOf(LockJson.releaseToken(before)));
            }
        }
        return ExitCodes.DONE;
    }
}
