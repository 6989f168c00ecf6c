package io.nemcon.cli.server;

import io.nemcon.cli.http.HttpPort;
import io.nemcon.cli.http.HttpPorts;
import io.nemcon.cli.metrics.NodeMeters;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.wire.WireService;
import java.io.IOException;
import java.util.List;

/** A node with its HTTP port. The port is open before the node has read its log. */
public final class ServedNode implements AutoCloseable {

    private final TmServer node;
    private final HttpPorts ports;

    private ServedNode(TmServer node, HttpPorts ports) {
        this.node = node;
        this.ports = ports;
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
        TmServer node = new TmServer(host, config, version, receiver, more);
        try {
            HttpPorts ports = HttpPorts.open(config.http(), NodeRoutes.of(node, config, meters));
            HttpPort main = ports.main();
            if (main != null) {
                node.httpAddress(NodeRoutes.addressForOthers(main, config));
            }
            return new ServedNode(node, ports);
        } catch (IOException | RuntimeException cantListen) {
            node.close();
            throw cantListen;
        }
    }

    /** Starts the node, as {@link TmServer#start} does. */
    public void start() throws LogException {
        node.start();
    }

    public TmServer node() {
        return node;
    }

    /** Closes the port, then the node. */
    @Override
    public void close() {
        ports.close();
        node.close();
    }
}
