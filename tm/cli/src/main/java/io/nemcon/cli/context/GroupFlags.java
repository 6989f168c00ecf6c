package io.nemcon.cli.context;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that all commands to a group share: its nodes, the way to them, how long to wait, and the output format. */
public class GroupFlags extends SecurityOptions {

    private static final List<WireEndpoint> THIS_MACHINE = List.of(new WireEndpoint("127.0.0.1", 7650));

    @Option(
            names = "--nodes",
            split = ",",
            hideParamSyntax = true,
            paramLabel = "NODES",
            description = "Nodes of the group, as host:port,host:port (NEMCON_NODES; default 127.0.0.1:7650).")
    private @Nullable List<String> nodes;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for an answer, such as 500ms or 1min (NEMCON_TIMEOUT; default 10s, and 3s"
                    + " for"
                    + " the status of a node).")
    private @Nullable String timeout;

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    /** @throws IllegalArgumentException if an address can't be used */
    public final List<WireEndpoint> endpoints() {
        List<WireEndpoint> named = nodes(nodes == null ? null : String.join(",", nodes));
        return named == null ? THIS_MACHINE : named;
    }

    /** @throws IllegalArgumentException if the time can't be used */
    public final Duration timeout(Duration otherwise) {
        UserValue given = find(GroupKey.TIMEOUT, timeout);
        return given == null ? otherwise : given.duration();
    }

    /** @throws IllegalArgumentException if there is no such format */
    public final boolean isJson() {
        UserValue given = find(GroupKey.OUTPUT, output);
        return given != null && given.output() == CommandAnswer.Output.json;
    }
}
