package io.nemcon.protocols.zookeeper;

import io.nemcon.core.protocol.LedgerVersions;
import static org.awaitility.Awaitility.await;

import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Starts a Nemcon node on the port on which a test of ZooKeeper's asks for a server. The test's own server runs on
 * another port, which no client knows.
 */
public final class NemconInPlaceOfZooKeeper extends NIOServerCnxnFactory {

    /** A node that is started again on its folder needs its old address. */
    private static final Map<Path, Integer> NODE_PORTS = new ConcurrentHashMap<>();

    private int clientPort;
    private TmServer node;
    private ZooKeeperPort port;

    @Override
    public void configure(InetSocketAddress address, int connectionsMax, int backlog, boolean secure)
            throws IOException {
        clientPort = address.getPort();
        super.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), connectionsMax, backlog, secure);
    }

    @Override
    public void startup(ZooKeeperServer unused, boolean startServer) throws IOException, InterruptedException {
        super.startup(unused, startServer);
        Path folder = unused.getTxnLogFactory().getSnapDir().toPath().resolveSibling("nemcon");
        try {
            NodeConfig config = NodeConfig.read(
                    null,
                    Map.of(),
                    List.of(
                            "node.listen=127.0.0.1:" + NODE_PORTS.computeIfAbsent(folder, first -> Ensemble.freePort()),
                            "data.folder=" + folder,
                            "zookeeper.listen=127.0.0.1:" + clientPort));
            node = new TmServer(config, "test");
            node.start();
            port = new ZooKeeperPort(withSuperuser(config.zooKeeper()), null, node.tree());
        } catch (Exception failed) {
            throw new IOException(failed);
        }
        await().pollInterval(Duration.ofMillis(5)).until(() -> node.tree().isAvailable() && node.tree().ledgerVersion() >= LedgerVersions.WITH_SUPERUSER);
        port.start();
    }

    /** The password of the tests' superuser is too short for {@code zookeeper.superuserFile}. */
    private static ZooKeeperConfig withSuperuser(ZooKeeperConfig config) {
        return new ZooKeeperConfig(config.listen(), List.of(), null, null, null, "super:test", true, config.cleanUpInterval());
    }

    @Override
    public void shutdown() {
        if (port != null) {
            port.close();
            node.close();
        }
        super.shutdown();
    }
}
