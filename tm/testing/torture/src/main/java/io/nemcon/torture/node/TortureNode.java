package io.nemcon.torture.node;

import io.nemcon.cli.server.ServedNode;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.torture.clock.JumpingHost;
import io.nemcon.wire.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A coordinator node as {@code nemcon server} runs it, with a wall clock that is set by lines on its standard input.
 */
public final class TortureNode {

    private static final String VERSION = "torture";

    private TortureNode() {}

    /** @param arguments the last one is the node's properties file */
    public static void main(String[] arguments)
            throws ConfigException, LogException, IOException, InterruptedException, ExecutionException {
        NodeConfig config = NodeConfig.read(Path.of(arguments[arguments.length - 1]), Map.of(), List.of());
        JumpingHost host = new JumpingHost(Host.real());
        try (ServedNode server = ServedNode.open(host, config, VERSION, List.of())) {
            Runtime.getRuntime().addShutdownHook(new Thread(server.node()::close, "stop"));
            ParentPipe.listen(host::hear, () -> {});
            server.start();
            server.node().stopped().get();
        }
    }
}
