package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.CloseAction;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon incident close}: closes an incident that a person has settled. */
@Command(
        name = "close",
        description = {
            "Closes an incident that you have resolved. Its branch counts as finished.",
            "If the cause is still there, an agent opens a new incident within about 10 min.",
            "A restore incident cannot be closed while branches are held: see 'nemcon incident resume'."
        },
        exitCodeList = {
            "0:closed; with --dry-run: would be closed",
            "1:refused, or there is no such incident; with --dry-run: would be refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been closed; check with 'nemcon incident show'"
        })
final class IncidentCloseCommand extends LedgerTask {

    @Parameters(paramLabel = "INCIDENT", description = "Number of the incident in 'nemcon incident list'.")
    private long incident;

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        CloseAction close = CloseAction.run(client, person.operator(), incident, dryRun);
        IncidentInfo now = close.incident();
        requireAccepted(close.refusal(), dryRun);
        if (isJson()) {
            printJson(close.json());
        } else if (now != null) {
            new Details(out)
                    .line("incident", incident + ": " + now.kind() + " of " + now.resource())
                    .line(dryRun ? "would be" : "is", "closed; " + consequence(now));
        }
        return ExitCodes.DONE;
    }

    private static String consequence(IncidentInfo incident) {
        return switch (incident.kind()) {
            case FORGOTTEN_BRANCH, FOREIGN_BRANCH ->
                "its branch counts as finished, and is reported again if it is still prepared: " + incident.branch();
            case LOST_BRANCH, HEURISTIC_COMMIT, HEURISTIC_ROLLBACK, HEURISTIC_MIXED ->
                "its branch counts as finished: " + incident.branch();
            case RESOURCE_SET_BACK ->
                incident.suspends()
                        ? "transactions can commit in " + incident.resource() + " again"
                        : "the loss counts as repaired";
            case RESOURCE_NOT_SCANNED -> "it will be reported again until an agent scans the resource";
        };
    }
}
