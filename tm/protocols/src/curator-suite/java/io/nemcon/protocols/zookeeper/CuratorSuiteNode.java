package io.nemcon.protocols.zookeeper;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.log.LogException;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A node that is configured like the ZooKeeper server that a test of Curator's asks for. A standalone server becomes a
 * group of one node, and an ensemble a group of the same size.
 */
public final class CuratorSuiteNode implements AutoCloseable {

    /** ZooKeeper's default for the longest session timeout. */
    private static final int SESSION_TICKS_MAX = 20;

    /** Nodes that are started again on their folders need their old addresses. */
    private static final Map<String, String> ADDRESSES = new ConcurrentHashMap<>();

    private final int clientPort;
    private final boolean standalone;
    private final NodeConfig config;
    private TmServer node;
    private ZooKeeperPort port;

    /** @param zooKeeper the contents of the server's {@code zoo.cfg} */
    public CuratorSuiteNode(Properties zooKeeper, int serverId) throws ConfigException {
        int wantedPort = Integer.parseInt(zooKeeper.getProperty("clientPort"));
        clientPort = wantedPort == 0 ? Ensemble.freePort() : wantedPort;
        List<String> members = zooKeeper.stringPropertyNames().stream()
                .filter(key -> key.startsWith("server."))
                .sorted()
                .map(key -> addressOf(zooKeeper.getProperty(key)))
                .toList();
        standalone = members.isEmpty();
        String address = addressOf(zooKeeper.getProperty(standalone ? "dataDir" : "server." + serverId));
        int tickMs = Integer.parseInt(zooKeeper.getProperty("tickTime"));
        List<String> settings = List.of(
                "node.listen=" + address,
                "group.nodes=" + (standalone ? address : String.join(",", members)),
                "data.folder=" + Path.of(zooKeeper.getProperty("dataDir"), "nemcon"),
                "group.foundingTimeout=" + (standalone ? "0s" : "30s"),
                "http.listen=off",
                "zookeeper.listen=127.0.0.1:" + clientPort,
                "zookeeper.minSessionTimeout=" + zooKeeper.getProperty("minSessionTimeout") + "ms",
                "zookeeper.maxSessionTimeout=" + SESSION_TICKS_MAX * tickMs + "ms",
                "zookeeper.cleanUpInterval=" + Integer.getInteger("znode.container.checkIntervalMs", 60_000) + "ms");
        config = NodeConfig.read(null, Map.of(), settings);
    }

    private static String addressOf(String server) {
        return ADDRESSES.computeIfAbsent(server, first -> "127.0.0.1:" + Ensemble.freePort());
    }

    /** Waits until a standalone node serves. A member cannot wait, because Curator starts the others after it. */
    public void start() throws IOException, LogException {
        node = new TmServer(config, "test");
        node.start();
        if (standalone) {
            Ensemble.soon()
                    .dontCatchUncaughtExceptions()
                    .until(() ->
                            node.tree().isAvailable() && node.tree().ledgerVersion() >= LedgerVersions.WITH_SUPERUSER);
        }
        port = new ZooKeeperPort(config.zooKeeper(), null, node);
        port.start();
    }

    public int clientPort() {
        return clientPort;
    }

    @Override
    public void close() {
        if (port != null) {
            port.close();
        }
        if (node != null) {
            node.close();
        }
    }
}
