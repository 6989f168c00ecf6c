package io.nemcon.cli.operator;

import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.admin.group.ResourceView;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.node.recent.AgentReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon resource list}. */
@Command(
        name = "list",
        description = {
            "Lists all resources by name: active agent, last scan, prepared and unfinished branches, incidents.",
            "The group asks for a full scan only after an event such as the end of an application, so an old one is no"
                    + " problem."
        },
        exitCodeList = {
            "0:done",
            "2:wrong usage",
            "3:no leader answered",
            "5:with --check: a resource has a problem or an open incident"
        })
final class ResourceListCommand extends LedgerTask {

    private static final int AGENT_WIDTH = 24;

    @Mixin
    private Paging paging = new Paging();

    @Option(
            names = "--check",
            description =
                    "For monitoring: exit with 5 if any resource has a problem or an open incident, and print them.")
    private boolean check;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<ResourceView> page = Listings.resources(client, paging.after(), paging.limit());
        List<ResourceView> rows = page.rows();
        print(page, table(rows), out);
        return check ? verdict(new HealthCheck(client).ofDatabases()) : ExitCodes.DONE;
    }

    private static Table table(List<ResourceView> rows) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table(
                        "ACTIVE AGENT",
                        "STANDBY",
                        "LAST FULL SCAN",
                        "PREPARED",
                        "UNFINISHED",
                        "OLDEST",
                        "INCIDENTS",
                        "RESOURCE")
                .limit("ACTIVE AGENT", AGENT_WIDTH);
        for (ResourceView view : rows) {
            ResourceRow row = view.row();
            table.row(
                    row.agents().isEmpty() ? "none" : row.agents().get(0).name(),
                    String.valueOf(Math.max(0, row.agentCount() - 1)),
                    scan(row, nowMs),
                    prepared(view.report()),
                    String.valueOf(row.unfinished()),
                    Text.age(row.oldestDecidedMs(), nowMs),
                    String.valueOf(row.incidentsOpen()),
                    row.resource().value());
        }
        return table;
    }

    /** Describes how many of the server's prepared transactions are in use. */
    static String prepared(@Nullable AgentReport report) {
        if (report == null || report.prepared() == AgentReport.NONE) {
            return "-";
        }
        return report.prepared() + (report.preparedLimit() == AgentReport.NONE ? "" : " of " + report.preparedLimit());
    }

    /**
     * Describes the last full scan. An old one is no bad sign: a scan is reported only if something happened that
     * needed it.
     */
    static String scan(ResourceRow row, long nowMs) {
        if (row.scannedMs() == 0) {
            return row.scanWanted() ? "first scan due" : "not needed yet";
        }
        String last = Text.age(row.scannedMs(), nowMs) + " ago";
        return row.scanWanted() ? last + ", rescan due" : last;
    }
}
