package io.nemcon.torture.node;

import io.nemcon.daemon.server.ServedNode;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.torture.clock.JumpingHost;
import io.nemcon.wire.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A coordinator node as {@code nemcon server} runs it, with a wall clock that is set by lines on its standard input.
 */
public final class TortureNode {

    private static final String VERSION = "torture";

    private static final String CLOCK_AHEAD_MS = "torture.clockAheadMs";

    private TortureNode() {}

    /** Returns the JVM option with which the node's clock is wrong from the start. */
    public static String clockAhead(Duration ahead) {
        return "-D" + CLOCK_AHEAD_MS + "=" + ahead.toMillis();
    }

    /** @param arguments the last one is the node's properties file */
    public static void main(String[] arguments)
            throws ConfigException, LogException, IOException, InterruptedException, ExecutionException {
        NodeConfig config = NodeConfig.read(Path.of(arguments[arguments.length - 1]), Map.of(), List.of());
        JumpingHost host = new JumpingHost(Host.real());
        host.hear(JumpingHost.command(Long.getLong(CLOCK_AHEAD_MS, 0)));
        try (ServedNode server = ServedNode.open(host, config, VERSION, List.of())) {
            Runtime.getRuntime().addShutdownHook(new Thread(server.node()::close, "stop"));
            ParentPipe.listen(host::hear, () -> {});
            server.start();
            server.node().stopped().get();
        }
    }
}
