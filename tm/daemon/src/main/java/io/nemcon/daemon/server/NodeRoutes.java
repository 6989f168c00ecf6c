package io.nemcon.daemon.server;

import io.nemcon.daemon.api.ApiRoute;
import io.nemcon.daemon.console.ConsoleRoute;
import io.nemcon.daemon.http.HttpPort;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.metrics.NodeMeters;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;

/** Paths of a node's HTTP port. The port is open before the node has read its log. */
final class NodeRoutes {

    private NodeRoutes() {}

    /** @param meters the receiver of the node's measurements */
    static Map<String, HttpRoute> of(TmServer node, NodeConfig config, NodeMeters meters) {
        Map<String, HttpRoute> routes = of(node);
        ApiRoute api = new ApiRoute(node, config);
        meters.measureProblems(api::health);
        routes.put(ApiRoute.PREFIX, api);
        routes.put("/metrics", meters.route());
        return routes;
    }

    static Map<String, HttpRoute> of(TmServer node) {
        NodeHealth health = new NodeHealth(node, System::nanoTime);
        Map<String, HttpRoute> routes = new HashMap<>();
        routes.put("/livez", health.alive());
        routes.put("/readyz", health.ready());
        routes.put("/", new ConsoleRoute());
        return routes;
    }

    /** Returns the port's address for people who look at another node; empty if it is for its own machine alone. */
    static String addressForOthers(HttpPort port, NodeConfig config) {
        String host = config.address().host();
        if (port.address().getAddress().isLoopbackAddress()) {
            return isOnThisMachine(host) ? port.uri().toString() : "";
        }
        return port.uri().getScheme() + "://"
                + new WireEndpoint(host, port.address().getPort());
    }

    private static boolean isOnThisMachine(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }
}
