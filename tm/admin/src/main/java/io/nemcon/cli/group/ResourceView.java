package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A database or queue: what the group keeps about it, and what its active agent has told the leader last.
 *
 * @param report null if no agent has told anything for half a minute, or the leader runs the first release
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

    ResourceView with(@Nullable ReportHistory kept) {
        return new ResourceView(row, report, kept);
    }

    static void element(JsonGenerator json, ResourceView view) throws IOException {
        json.writeStartObject();
        view.fields(json);
        json.writeEndObject();
    }

    public void fields(JsonGenerator json) throws IOException {
        JsonText.resourceFields(json, row);
        ReportJson.field(json, report);
        if (history != null) {
            ReportJson.history(json, history);
        }
    }
}
