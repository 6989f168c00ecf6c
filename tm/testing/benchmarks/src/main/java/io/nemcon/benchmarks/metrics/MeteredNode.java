package io.nemcon.benchmarks.metrics;

import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.daemon.metrics.NodeMeters;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.server.CredentialStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A coordinator node with the meters of {@code nemcon server}. Lines on its standard input say whether they measure,
 * and on which port their page is.
 */
public final class MeteredNode {

    static final String ON = "on";
    static final String OFF = "off";
    static final String PORT = "port ";

    private MeteredNode() {}

    /** @param arguments the last one is the node's properties file */
    public static void main(String[] arguments) throws Exception {
        Path file = Path.of(arguments[arguments.length - 1]);
        NodeConfig config = NodeConfig.read(file, Map.of(), List.of());
        NodeMeters meters = new NodeMeters(config.group());
        SwitchedMetrics metrics = new SwitchedMetrics(meters);
        try (TmServer node = new TmServer(config, "benchmark", metrics)) {
            ParentPipe.listen(
                    line -> {
                        if (line.startsWith(PORT)) {
                            open(meters, file, line.substring(PORT.length()));
                        } else {
                            metrics.turn(line.equals(ON));
                        }
                    },
                    () -> {});
            node.start();
            node.stopped().get();
        }
    }

    private static void open(NodeMeters meters, Path file, String port) {
        try {
            NodeConfig config = NodeConfig.read(file, Map.of(), List.of("http.listen=127.0.0.1:" + port));
            HttpPorts.open(
                    config.http(), CredentialStore.ofPasswords(config.security()), Map.of("/metrics", meters.route()));
        } catch (IOException | ConfigException taken) {
            throw new IllegalStateException(taken);
        }
    }
}
