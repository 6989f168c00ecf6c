package io.nemcon.daemon.server;

import io.nemcon.daemon.http.HttpPort;
import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.daemon.metrics.NodeMeters;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.protocols.discovery.DiscoveryPorts;
import io.nemcon.protocols.zookeeper.ZooKeeperPort;
import io.nemcon.server.TmServer;
import io.nemcon.server.access.PortRights;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.wire.WireService;
import io.nemcon.wire.handshake.HttpsCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A node with its HTTP port, which is open before the node has read its log, and its ports for other protocols. */
public final class ServedNode implements AutoCloseable {

    private final TmServer node;
    private final HttpPorts ports;
    private final @Nullable ZooKeeperPort zooKeeper;

    private final DiscoveryPorts discovery;

    private ServedNode(TmServer node, HttpPorts ports, @Nullable ZooKeeperPort zooKeeper, DiscoveryPorts discovery) {
        this.discovery = discovery;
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
        meters.version(version);
        NodeMetrics receiver = config.http().listen() == null ? NodeMetrics.NONE : meters;
        SSLContext tls = zooKeeperTls(config.zooKeeper());
        DiscoveryPorts discovery = new DiscoveryPorts(config);
        List<WireService> services =
                Stream.concat(more.stream(), Stream.of(discovery.wireService())).toList();
        TmServer node = new TmServer(host, config, version, receiver, services);
        ZooKeeperPort zooKeeper =
                config.zooKeeper().listen() == null ? null : new ZooKeeperPort(config.zooKeeper(), tls, node);
        meters.measure(node.tree(), zooKeeper);
        meters.measure(node.ledgerNode().budget());
        meters.measure(discovery);
        meters.measureCredentials(node.credentials()::isReloadFailing);
        if (zooKeeper != null
                || config.discovery().eureka().listen() != null
                || config.discovery().consul().listen() != null) {
            PortRights.warnOfLostProtection(node.credentials());
        }
        NodeCertificates certificates = NodeCertificates.of(config);
        node.watchCertificates(certificates::warnings);
        meters.measure(certificates.watch());
        try {
            HttpPorts ports = HttpPorts.open(config.http(), node.credentials(), NodeRoutes.of(node, config, meters));
            HttpPort main = ports.main();
            if (main != null) {
                node.httpAddress(NodeRoutes.addressForOthers(main, config));
            }
            return new ServedNode(node, ports, zooKeeper, discovery);
        } catch (IOException | RuntimeException cantListen) {
            if (zooKeeper != null) {
                zooKeeper.close();
            }
            discovery.close();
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
     * Starts the node, as {@link TmServer#start} does, and then opens the ports for other protocols.
     *
     * @throws io.nemcon.wire.WireException if it can't listen
     */
    public void start() throws LogException {
        node.start();
        if (!node.isStarted()) {
            return;
        }
        if (zooKeeper != null) {
            zooKeeper.start();
        }
        discovery.start(node);
    }

    public TmServer node() {
        return node;
    }

    /** Closes the ports, then the node. */
    @Override
    public void close() {
        ports.close();
        discovery.close();
        if (zooKeeper != null) {
            zooKeeper.close();
        }
        node.close();
    }
}
