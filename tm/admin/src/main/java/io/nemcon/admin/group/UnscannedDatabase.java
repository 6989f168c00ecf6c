package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.health.AgentRules;
import io.nemcon.node.health.Rule;
import io.nemcon.node.recent.AgentReport;
import java.util.List;
import java.util.stream.Collectors;

/** A database that no agent has scanned since a process ended, so that it may have prepared branches that nobody knows. */
public record UnscannedDatabase(
        String resource,
        @Doc("Why it has not been scanned.") String why) {

    private static final int NAMED_MAX = 5;

    static List<UnscannedDatabase> ask(GroupClient client) throws AskFailedException, InterruptedException {
        return GroupClient.ifAllowed("the databases' last scans", () -> {
            List<ResourceRow> rows = Listings.allResources(client).stream()
                    .filter(ResourceRow::scanWanted)
                    .limit(Query.PAGE_ROWS_MAX)
                    .toList();
            return rows.isEmpty()
                    ? List.of()
                    : ResourceView.of(client, rows).stream()
                            .map(one ->
                                    new UnscannedDatabase(one.row().resource().value(), why(one)))
                            .toList();
        });
    }

    private static String why(ResourceView database) {
        if (database.row().agents().isEmpty()) {
            return "no recovery agent is running for it";
        }
        AgentReport report = database.report();
        return report != null
                        && report.faults().stream().map(AgentRules::ruleOf).anyMatch(Rule.DATABASE_UNREACHABLE::equals)
                ? "its agent cannot reach it"
                : "a further scan is due";
    }

    /** Returns a sentence about these databases; empty if there are none. */
    public static String warning(List<UnscannedDatabase> databases) {
        if (databases.isEmpty()) {
            return "";
        }
        String named = databases.stream()
                .limit(NAMED_MAX)
                .map(one -> one.resource + " (" + one.why + ")")
                .collect(Collectors.joining(", "));
        return "Branches of ended applications may be prepared and hold their locks in " + named
                + (databases.size() > NAMED_MAX ? " and " + (databases.size() - NAMED_MAX) + " more" : "")
                + ". The group learns of them with the next scan.";
    }
}
