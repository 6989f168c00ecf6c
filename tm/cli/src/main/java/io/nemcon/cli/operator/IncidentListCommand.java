package io.nemcon.cli.operator;

import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon incident list}. */
@Command(
        name = "list",
        description = "Lists open incidents, oldest first.",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered", "5:with --check: there are open incidents"})
final class IncidentListCommand extends LedgerTask {

    private static final int RESOURCE_WIDTH = 24;
    private static final int WHO_WIDTH = 24;

    @Mixin
    private Paging paging = new Paging();

    @Option(names = "--closed", description = "List closed incidents instead; the newest 10000 are kept.")
    private boolean closed;

    @Option(names = "--check", description = "For monitoring: exit with 5 if an incident is open.")
    private boolean check;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<IncidentInfo> page = Listings.incidents(client, paging.afterNumber(), paging.limit(), closed);
        List<IncidentInfo> rows = page.rows();
        print(page, closed ? closed(rows) : open(rows), out);
        return check ? verdict(new HealthCheck(client).ofIncidents()) : ExitCodes.DONE;
    }

    private static Table open(List<IncidentInfo> rows) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table("INCIDENT", "KIND", "RESOURCE", "AGE", "LAST SEEN", "REPORTS", "EVIDENCE")
                .limit("RESOURCE", RESOURCE_WIDTH);
        for (IncidentInfo incident : rows) {
            table.row(
                    String.valueOf(incident.incident()),
                    incident.kind().name(),
                    incident.resource().value(),
                    Text.age(incident.openedMs(), nowMs),
                    Text.age(incident.lastSeenMs(), nowMs),
                    String.valueOf(incident.reports()),
                    incident.evidence());
        }
        return table;
    }

    private static Table closed(List<IncidentInfo> rows) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table("INCIDENT", "KIND", "RESOURCE", "AGE", "CLOSED", "BY", "REASON")
                .limit("RESOURCE", RESOURCE_WIDTH)
                .limit("BY", WHO_WIDTH);
        for (IncidentInfo incident : rows) {
            Closing closing = incident.closing();
            table.row(
                    String.valueOf(incident.incident()),
                    incident.kind().name(),
                    incident.resource().value(),
                    Text.age(incident.openedMs(), nowMs),
                    closing == null ? "-" : Text.age(closing.closedMs(), nowMs),
                    closing == null ? "-" : closing.who(),
                    closing == null ? "-" : closing.why());
        }
        return table;
    }
}
