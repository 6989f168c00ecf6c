package io.nemcon.harness.group;

import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts a group of one node in this process, for tests that never kill it, or that read its state or set its clock
 * directly. All other tests use {@link TmGroup}.
 */
public final class InProcessNode {

    private InProcessNode() {}

    /** @param address {@code host:port} on which it listens */
    public static TmServer start(Host machine, String address, Path data, String... settings)
            throws ConfigException, LogException {
        List<String> all = new ArrayList<>(List.of("node.listen=" + address, "data.folder=" + data));
        all.addAll(List.of(settings));
        TmServer server = new TmServer(machine, NodeConfig.read(null, Map.of(), all), "test");
        server.start();
        return server;
    }
}
