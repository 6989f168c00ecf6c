package io.nemcon.cli.node;

import io.nemcon.cli.context.GroupFlags;
import io.nemcon.cli.group.JsonSchemas;
import io.nemcon.cli.group.JsonText;
import io.nemcon.cli.group.NodeJson;
import io.nemcon.cli.group.NodeStatusClient;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.log.Role;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon status}: shows the status of the given nodes. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the status of each node.",
            "",
            "ROLE, TERM and LEADER are the node's own view. APPLIED is the last log index that it has applied."
                    + " SESSIONS counts connected processes, UNFINISHED counts transactions that are decided but not"
                    + " finished in every database, and COMMITTED counts those whose outcome is still stored. LEDGER"
                    + " is the ledger version in force, which all nodes support."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:the leader answered", "2:wrong usage", "3:no node answered, or none of them is the leader"},
        footer = {"", "Example:", "  nemcon status --nodes tm1:7650,tm2:7650,tm3:7650"})
public class StatusCommand implements Callable<Integer> {

    private static final int NO_LEADER = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Mixin
    private GroupFlags group = new GroupFlags();

    @Spec
    private @Nullable CommandSpec spec;

    /** A node's answer, or why there is none. */
    private record Row(WireEndpoint node, @Nullable NodeStatus status, String why) {}

    @Override
    public Integer call() throws InterruptedException, IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        List<Row> rows;
        boolean inJson;
        try (NodeStatusClient client = new NodeStatusClient(group.security())) {
            inJson = group.isJson();
            rows = ask(client);
        } catch (IllegalArgumentException | WireException bad) {
            throw new ParameterException(command.commandLine(), String.valueOf(bad.getMessage()));
        }
        PrintWriter out = command.commandLine().getOut();
        if (inJson) {
            out.println(json(rows));
        } else {
            table(rows, out);
        }
        out.flush();
        boolean led = rows.stream()
                .anyMatch(row -> row.status() != null && row.status().role() == Role.LEADER);
        return led ? 0 : NO_LEADER;
    }

    private List<Row> ask(NodeStatusClient client) throws InterruptedException {
        Map<WireEndpoint, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        Duration timeout = group.timeout(TIMEOUT);
        group.endpoints().forEach(node -> asked.put(node, client.ask(node, timeout)));
        List<Row> rows = new ArrayList<>();
        for (Map.Entry<WireEndpoint, CompletableFuture<NodeStatus>> one : asked.entrySet()) {
            try {
                rows.add(new Row(one.getKey(), one.getValue().get(), ""));
            } catch (ExecutionException failed) {
                Throwable cause = failed.getCause() == null ? failed : failed.getCause();
                rows.add(new Row(one.getKey(), null, String.valueOf(cause.getMessage())));
            }
        }
        return rows;
    }

    private static void table(List<Row> rows, PrintWriter out) {
        String format = "%-22s %-9s %6s %-22s %12s %9s %11s %12s %10s  %s%n";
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
                out.printf("%-22s no answer: %s%n", row.node(), row.why());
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

    public record NodeRows(List<NodeRow> nodes, List<NodeJson.LeaderElection> elections) {}

    private static String json(List<Row> rows) throws IOException {
        List<NodeStatus> answers =
                rows.stream().map(Row::status).filter(Objects::nonNull).toList();
        return JsonText.of(new NodeRows(rows.stream().map(StatusCommand::json).toList(), NodeJson.elections(answers)));
    }

    private static NodeRow json(Row row) {
        NodeStatus status = row.status();
        String node = row.node().toString();
        return status == null ? new NodeRow(node, row.why(), null) : new NodeRow(node, null, NodeJson.State.of(status));
    }
}
