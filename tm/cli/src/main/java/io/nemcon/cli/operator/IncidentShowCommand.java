package io.nemcon.cli.operator;

import io.nemcon.admin.IncidentView;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon incident show}. */
@Command(
        name = "show",
        description = "Shows an incident: what was found, what it means, and what to do.",
        exitCodeList = {"0:done", "1:there is no such incident", "2:wrong usage", "3:no leader answered"})
final class IncidentShowCommand extends LedgerTask {

    @Parameters(paramLabel = "INCIDENT", description = "Number of the incident in 'nemcon incident list'.")
    private long incident;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        IncidentView found = IncidentView.ask(client, incident);
        print(found::json, () -> IncidentText.print(found, new Details(out), System.currentTimeMillis(), target()));
        return ExitCodes.DONE;
    }
}
