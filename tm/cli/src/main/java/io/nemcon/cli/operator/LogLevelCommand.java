package io.nemcon.cli.operator;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.admin.LevelRequest;
import io.nemcon.admin.LevelRow;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.NodeStatusClient;
import io.nemcon.cli.context.GroupFlags;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.text.Durations;
import io.nemcon.daemon.loglevel.LogLevelService;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.config.DurationText;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon log-level}: shows or changes what running nodes log. */
@CommandLine.Command(
        name = "log-level",
        description = {
            "Shows the log levels of nodes, or changes one for a limited time without a restart.",
            "Each node in --nodes is contacted directly, so no leader is needed. The node's log and the audit log"
                    + " record who made the change. The previous level is restored automatically."
        },
        exitCodeList = {"0:done on every node", "1:a node refused", "2:wrong usage", "3:a node did not answer"},
        footer = {
            "",
            "Example:",
            "  nemcon log-level debug --for 5min --nodes tm2:7650",
            "  nemcon log-level reset --nodes tm2:7650"
        })
public class LogLevelCommand extends CommandTask {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    enum Change {
        trace,
        debug,
        info,
        warn,
        error,
        reset
    }

    @Parameters(
            paramLabel = "LEVEL",
            arity = "0..1",
            description = "${COMPLETION-CANDIDATES}: the new level; reset restores the previous one (default: only"
                    + " show the level).")
    private @Nullable Change change;

    @Option(
            names = "--logger",
            paramLabel = "NAME",
            defaultValue = LevelRequest.OURS,
            description = "Logger to change, including its child loggers (default ${DEFAULT-VALUE}).")
    private String logger = LevelRequest.OURS;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "15min",
            description = "Time after which the previous level is restored, at most 24h (default ${DEFAULT-VALUE}).")
    private String length = "15min";

    @Mixin
    private AnyPerson person = new AnyPerson();

    @Mixin
    private GroupFlags group = new GroupFlags();

    @Override
    protected int run(PrintWriter out) throws InterruptedException, IOException {
        Map<WireEndpoint, CompletableFuture<byte[]>> asked = new LinkedHashMap<>();
        Map<WireEndpoint, List<LevelRow>> answers = new LinkedHashMap<>();
        int code = CommandAnswer.DONE;
        boolean json;
        try (NodeStatusClient nodes = new NodeStatusClient(group.security())) {
            json = group.isJson();
            byte[] request = request().toBytes();
            Duration timeout = group.timeout(TIMEOUT);
            group.endpoints()
                    .forEach(node -> asked.put(
                            node, nodes.call(node, LogLevelService.SERVICE, LogLevelService.LEVELS, request, timeout)));
            for (Map.Entry<WireEndpoint, CompletableFuture<byte[]>> one : asked.entrySet()) {
                try {
                    answers.put(one.getKey(), LevelRow.fromBytes(one.getValue().get()));
                } catch (ExecutionException failed) {
                    code = Math.max(code, tell(one.getKey(), failed));
                }
            }
        } catch (WireException bad) {
            throw new IllegalArgumentException(bad.getMessage(), bad);
        }
        if (change != null && !answers.isEmpty()) {
            note(answers.keySet(), change);
        }
        if (json) {
            out.println(JsonText.object(to -> write(to, answers)));
        } else {
            answers.forEach((node, rows) -> rows.forEach(row -> out.println(message(node, row))));
        }
        return code;
    }

    /** @throws IllegalArgumentException if an option's value can't be used */
    private LevelRequest request() {
        if (change == null) {
            return LevelRequest.show();
        }
        Duration time = DurationText.parse(length);
        if (time.isZero() || time.compareTo(LevelRequest.LONGEST) > 0) {
            throw new IllegalArgumentException("--for must be between 1 ms and "
                    + Durations.exact(LevelRequest.LONGEST.toMillis()) + ", but is " + length);
        }
        return new LevelRequest(person.operator().who(), logger, change.name(), time.toMillis());
    }

    /** Notes the change in the group's audit. It is made all the same if the group can't take the note. */
    private void note(Set<WireEndpoint> nodes, Change made) throws InterruptedException {
        String subject = nodes.stream().map(WireEndpoint::toString).collect(Collectors.joining(","));
        String outcome = logger + (made == Change.reset ? " has its previous level" : " for " + length);
        String why;
        try (GroupClient client = new GroupClient(group.endpoints(), group.security(), group.timeout(TIMEOUT))) {
            why = client.note(person.operator(), OperatorCommand.Note.of("log-level " + made, subject, true, outcome));
        }
        if (!why.isEmpty()) {
            say("the level was changed, but this was not recorded in the audit log: " + why);
        }
    }

    /** Says why a node did not do it. Returns the exit code for that. */
    private int tell(WireEndpoint node, ExecutionException failed) {
        Throwable cause = failed;
        while (cause.getCause() != null && !(cause instanceof WireException)) {
            cause = cause.getCause();
        }
        WireStatus status = cause instanceof WireException wire ? wire.status() : WireStatus.UNAVAILABLE;
        boolean refused = status == WireStatus.REFUSED || status == WireStatus.UNKNOWN_METHOD;
        String why = String.valueOf(Objects.requireNonNull(failed.getCause()).getMessage());
        say(node + ": " + why);
        return refused ? CommandAnswer.FAILED : CommandAnswer.NO_ANSWER;
    }

    private static String message(WireEndpoint node, LevelRow row) {
        String level = node + "  " + row.logger() + "  " + row.level();
        return row.leftMs() == 0
                ? level
                : level + " for " + LevelRow.time(row.leftMs()) + ", then "
                        + (row.usual().isEmpty() ? "the inherited level" : row.usual());
    }

    private static void write(JsonGenerator json, Map<WireEndpoint, List<LevelRow>> answers) throws IOException {
        json.writeArrayFieldStart("nodes");
        for (Map.Entry<WireEndpoint, List<LevelRow>> one : answers.entrySet()) {
            json.writeStartObject();
            json.writeStringField("node", one.getKey().toString());
            LevelRow.write(json, one.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
