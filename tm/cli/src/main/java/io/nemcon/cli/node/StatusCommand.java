package io.nemcon.cli.node;

import io.nemcon.admin.GroupNodes;
import io.nemcon.admin.GroupNodes.Row;
import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.HealthJson;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.group.ActivityJson.Application;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.NodeJson;
import io.nemcon.cli.context.GroupFlags;
import io.nemcon.cli.operator.ProblemText;
import io.nemcon.cli.operator.Text;
import io.nemcon.cli.task.CommandTask;
import io.nemcon.node.GroupException;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.health.Rule;
import io.nemcon.wire.WireException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon status}: shows the status of the given nodes. */
@Command(
        name = "status",
        description = {
            "Shows the status of each given node, and then the problems of the whole group, the worst first."
                    + " Last come the risks that the connected applications report. They do not change the exit code.",
            "",
            "ROLE, TERM and LEADER are the node's own view. APPLIED is the last log index that it has applied."
                    + " SESSIONS counts connected processes, UNFINISHED counts transactions that are decided but not"
                    + " finished in every database, and COMMITTED counts those whose outcome is still stored. LEDGER"
                    + " is the ledger version in force, which all nodes support."
        },
        exitCodeList = {
            "0:the group has a leader",
            "2:wrong usage",
            "3:no node answered, or no leader did",
            "5:with --check: the group has a problem"
        },
        footer = {"", "Example:", "  nemcon status --nodes tm1:7650,tm2:7650,tm3:7650"})
public final class StatusCommand extends CommandTask {

    private static final int ADDRESS_WIDTH_MIN = 22;

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Mixin
    private GroupFlags group = new GroupFlags();

    @Option(names = "--check", description = "For monitoring: exit with 5 if the group has a problem.")
    private boolean check;

    @Override
    protected int run(PrintWriter out) throws InterruptedException, IOException {
        GroupNodes nodes;
        List<Row> rows;
        HealthReport health;
        List<Application> applications = null;
        String unread = null;
        boolean inJson;
        try (GroupClient client = new GroupClient(group.endpoints(), group.security(), group.timeout(TIMEOUT))) {
            inJson = group.isJson();
            nodes = GroupNodes.ask(client, List.of(), client.timeout());
            rows = nodes.rows().stream()
                    .filter(row -> client.endpoints().contains(row.node()))
                    .toList();
            health = new HealthCheck(client).ofGroup(nodes);
            try {
                applications = nodes.hasLeader() ? Listings.allApplications(client) : null;
            } catch (AskFailedException failed) {
                unread = String.valueOf(failed.getMessage());
            }
        } catch (WireException | GroupException bad) {
            throw new IllegalArgumentException(bad.getMessage(), bad);
        }
        if (inJson) {
            out.println(json(rows, health, applications));
        } else {
            table(rows, out);
            printProblems(nodes, health, out);
            printRisks(applications, unread, out);
        }
        out.flush();
        if (!nodes.hasLeader()) {
            say(
                    anyAnswers(nodes)
                            ? "no leader answered"
                            : "no node answered; check --nodes, your credential, and that the nodes are running");
            return ExitCodes.NO_LEADER;
        }
        return check && !health.isHealthy() ? ExitCodes.UNHEALTHY : ExitCodes.DONE;
    }

    private static boolean anyAnswers(GroupNodes nodes) {
        return nodes.rows().stream().anyMatch(row -> row.status() != null);
    }

    private static boolean hasInvalidCertificate(HealthReport health) {
        return health.problems().stream().anyMatch(problem -> problem.rule() == Rule.CERTIFICATE_INVALID);
    }

    private static void printProblems(GroupNodes nodes, HealthReport health, PrintWriter out) {
        if (health.isHealthy()) {
            out.println();
            out.println("Nothing is wrong.");
        } else if (anyAnswers(nodes) || hasInvalidCertificate(health)) { // otherwise nothing is known about the group
            out.println();
            ProblemText.print(health, out);
        }
    }

    private static void printRisks(@Nullable List<Application> applications, @Nullable String unread, PrintWriter out) {
        if (unread != null) {
            out.println();
            out.println("The risks of the applications could not be read: " + Text.clean(unread));
        } else if (applications != null && !applications.isEmpty()) {
            out.println();
            RiskTable.print(applications, out);
        }
    }

    private static void table(List<Row> rows, PrintWriter out) {
        int longest = rows.stream()
                .mapToInt(row -> row.node().toString().length())
                .max()
                .orElse(0);
        String address = "%-" + Math.max(ADDRESS_WIDTH_MIN, longest) + "s";
        String format = address + " %-9s %6s " + address + " %12s %9s %11s %12s %10s  %s%n";
        out.printf(
                format,
                "NODE",
                "ROLE",
                "TERM",
                "LEADER",
                "APPLIED",
                "SESSIONS",
                "UNFINISHED",
                "COMMITTED",
                "INCIDENTS",
                "LEDGER");
        for (Row row : rows) {
            NodeStatus status = row.status();
            if (status == null) {
                out.printf(address + " no answer: %s%n", row.node(), row.why());
            } else {
                out.printf(
                        format,
                        row.node(),
                        status.role().toString().toLowerCase(Locale.ROOT),
                        status.term(),
                        status.leader().isEmpty() ? "-" : status.leader(),
                        status.appliedIndex(),
                        status.sessionsAlive(),
                        status.unfinished(),
                        status.committed(),
                        status.incidentsOpen(),
                        ledger(status));
            }
        }
    }

    private static String ledger(NodeStatus status) {
        return status.ledgerVersion() == status.ledgerVersionKnown()
                ? String.valueOf(status.ledgerVersion())
                : status.ledgerVersion() + ", supports " + status.ledgerVersionKnown();
    }

    /** A node in JSON: either its state, or why it did not answer. */
    public record NodeRow(
            String node,
            @JsonSchemas.Optional @Nullable String error,
            @JsonSchemas.Inline NodeJson.@Nullable State state) {}

    /** @param applications null if they could not be read */
    public record NodeRows(
            List<NodeRow> nodes,
            List<NodeJson.LeaderElection> elections,
            @JsonSchemas.Inline HealthJson.GroupHealth health,
            @Nullable List<Application> applications) {}

    private static String json(List<Row> rows, HealthReport health, @Nullable List<Application> applications)
            throws IOException {
        List<NodeStatus> answers =
                rows.stream().map(Row::status).filter(Objects::nonNull).toList();
        return JsonText.of(new NodeRows(
                rows.stream().map(StatusCommand::json).toList(),
                NodeJson.elections(answers),
                health.json(),
                applications));
    }

    private static NodeRow json(Row row) {
        NodeStatus status = row.status();
        String node = row.node().toString();
        return status == null ? new NodeRow(node, row.why(), null) : new NodeRow(node, null, NodeJson.State.of(status));
    }
}
