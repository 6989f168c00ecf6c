package io.nemcon.cli.server;

import io.nemcon.cli.http.HttpPort;
import io.nemcon.cli.http.HttpPorts;
import io.nemcon.cli.metrics.NodeMeters;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.protocols.zookeeper.ZooKeeperPort;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.wire.WireService;
import io.nemcon.wire.handshake.HttpsCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A node with its HTTP port, which is open before the node has read its log, and its port for ZooKeeper's clients. */
public final class ServedNode implements AutoCloseable {

    private final TmServer node;
    private final HttpPorts ports;
    private final @Nullable ZooKeeperPort zooKeeper;

    private ServedNode(TmServer node, HttpPorts ports, @Nullable ZooKeeperPort zooKeeper) {
        this.node = node;
        this.ports = ports;
        this.zooKeeper = zooKeeper;
    }

    /**
     * Opens the HTTP port. The node has to be started then.
     *
     * @param more services on the node's own port
     * @throws IOException if the port can't be opened; the message says why, and what to do
     */
    public static ServedNode open(Host host, NodeConfig config, String version, List<WireService> more)
            throws IOException {
        NodeMeters meters = new NodeMeters(config.group());
        NodeMetrics receiver = config.http().listen() == null ? NodeMetrics.NONE : meters;
        SSLContext tls = zooKeeperTls(config.zooKeeper());
        TmServer node = new TmServer(host, config, version, receiver, more);
        ZooKeeperPort zooKeeper =
                config.zooKeeper().listen() == null ? null : new ZooKeeperPort(config.zooKeeper(), tls, node.tree());
        meters.measure(node.tree(), zooKeeper);
        try {
            HttpPorts ports = HttpPorts.open(config.http(), NodeRoutes.of(node, config, meters));
            HttpPort main = ports.main();
            if (main != null) {
                node.httpAddress(NodeRoutes.addressForOthers(main, config));
            }
            return new ServedNode(node, ports, zooKeeper);
        } catch (IOException | RuntimeException cantListen) {
            if (zooKeeper != null) {
                zooKeeper.close();
            }
            node.close();
            throw cantListen;
        }
    }

    /** Returns null if the port has no TLS. */
    static @Nullable SSLContext zooKeeperTls(ZooKeeperConfig config) {
        Path certificate = config.certificate();
        Path privateKey = config.privateKey();
        return certificate == null || privateKey == null ? null : HttpsCertificate.context(certificate, privateKey);
    }

    /**
     * Starts the node, as {@link TmServer#start} does, and then opens the port for ZooKeeper's clients.
     *
     * @throws io.nemcon.wire.WireException if it can't listen
     */
    public void start() throws LogException {
        node.start();
        if (zooKeeper != null && node.isStarted()) {
            zooKeeper.start();
        }
    }

    public TmServer node() {
        return node;
    }

    /** Closes the ports, then the node. */
    @Override
    public void close() {
        ports.close();
        if (zooKeeper != null) {
            zooKeeper.close();
        }
        node.close();
    }
}
