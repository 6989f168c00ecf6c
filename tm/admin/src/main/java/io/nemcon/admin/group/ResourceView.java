package io.nemcon.admin.group;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A database or queue: what the group keeps about it, and what its active agent has told the leader last.
 *
 * @param report null if no agent has told anything for half a minute
 * @param history what agents have told the leader in the last hour; null in lists, or if the leader keeps none
 */
public record ResourceView(
        ResourceRow row,
        @Nullable AgentReport report,
        @Nullable ReportHistory history) {

    /** Asks for the reports on these resources. */
    static List<ResourceView> of(GroupClient client, List<ResourceRow> rows)
            throws AskFailedException, InterruptedException {
        Map<ResourceName, AgentReport> reports =
                client.reports(rows.stream().map(ResourceRow::resource).toList());
        return rows.stream()
                .map(row -> new ResourceView(row, reports.get(row.resource()), null))
                .toList();
    }

    ResourceView with(ReportHistory kept) {
        return new ResourceView(row, report, kept);
    }

    public ReportJson.Resource json() {
        return ReportJson.Resource.of(
                row,
                new ReportJson.Reports(
                        report == null ? null : ReportJson.AgentReport.of(report),
                        history == null ? null : ReportJson.ReportHistory.of(history)));
    }
}
