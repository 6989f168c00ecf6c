package io.nemcon.torture.point;

import io.nemcon.node.log.LogException;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Main class of a coordinator node of the matrix: the product's own node, with {@link CrashPoints} that its parent
 * arms.
 */
public final class PointNode {

    /** Command to take a snapshot soon. */
    public static final String SNAPSHOT = "snapshot";

    /** Exit code of a node that ends because it can't take part, as {@code nemcon server} does. */
    public static final int STOPPED_ITSELF = 1;

    private static final Logger LOG = LoggerFactory.getLogger(PointNode.class);

    private PointNode() {}

    /** @param arguments the node's configuration file, and crash points that are armed from the start */
    public static void main(String[] arguments) throws ConfigException, InterruptedException {
        NodeConfig config = NodeConfig.read(Path.of(arguments[0]), Map.of(), List.of());
        Parent.armAll(Arrays.asList(arguments).subList(1, arguments.length));
        try (TmServer server = new TmServer(config, "matrix")) {
            Parent.listen(line -> {
                if (line.equals(SNAPSHOT)) {
                    server.snapshot();
                }
            });
            server.start();
            Parent.say(Parent.READY);
            server.stopped().get();
        } catch (LogException | ExecutionException | RuntimeException stopped) {
            LOG.error("the node stopped itself", stopped);
        }
        Runtime.getRuntime().halt(STOPPED_ITSELF);
    }
}
