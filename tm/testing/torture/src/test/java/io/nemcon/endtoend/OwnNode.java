package io.nemcon.endtoend;

import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts coordinator nodes in this process. */
public final class OwnNode {

    private OwnNode() {}

    /** @param address {@code host:port} on which it listens */
    public static TmServer start(Host machine, String address, Path data, String... settings) throws Exception {
        List<String> all = new ArrayList<>(List.of("node.listen=" + address, "data.folder=" + data));
        all.addAll(List.of(settings));
        TmServer server = new TmServer(machine, NodeConfig.read(null, Map.of(), all), "test");
        server.start();
        return server;
    }
}
