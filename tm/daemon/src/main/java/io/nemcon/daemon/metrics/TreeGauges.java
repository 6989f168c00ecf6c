package io.nemcon.daemon.metrics;

import io.nemcon.protocols.zookeeper.ZooKeeperPort;
import io.nemcon.server.tree.service.TreeService;
import org.jspecify.annotations.Nullable;

/** The gauges of the tree, which every node has, and of the port for ZooKeeper's clients. */
final class TreeGauges {

    private TreeGauges() {}

    /** @param port null if this node has none */
    static void register(Meters meters, TreeService tree, @Nullable ZooKeeperPort port) {
        meters.gauge("zookeeper.failed", "", "1 if the tree has stopped on this node", () -> tree.hasFailed() ? 1 : 0);
        meters.gauge(
                "zookeeper.nodes", "", "Nodes of the tree", () -> tree.figures().nodes());
        meters.gauge(
                "zookeeper.ephemeral.nodes",
                "",
                "Ephemeral nodes of the tree",
                () -> tree.figures().ephemeralNodes());
        meters.gauge(
                "zookeeper.sessions",
                "",
                "ZooKeeper sessions in the group",
                () -> tree.figures().sessions());
        meters.gauge(
                "zookeeper.size",
                "bytes",
                "Estimated memory of the tree",
                () -> tree.figures().bytes());
        meters.gauge("zookeeper.size.limit", "bytes", "Size at which the tree takes no more", tree::bytesMax);
        if (port != null) {
            meters.gauge("zookeeper.connections", "", "Connections to this node's ZooKeeper port", port::connections);
            meters.gauge("zookeeper.watches", "", "Watches of the clients at this node", port::watches);
            meters.gauge("zookeeper.watches.size", "bytes", "Estimated memory of these watches", port::watchBytes);
            meters.gauge(
                    "zookeeper.watches.size.limit",
                    "bytes",
                    "Memory at which this node takes no more watches",
                    port::watchBytesMax);
            meters.counted("zookeeper.requests", "Requests of ZooKeeper's clients, with their pings", port::requests);
            meters.counted(
                    "zookeeper.refusals",
                    "Refused or disconnected ZooKeeper clients; the log says why",
                    port::refusals);
            meters.counted(
                    "zookeeper.throttled",
                    "Waits of ZooKeeper clients, of up to 100 ms each, in favour of transactions",
                    port::throttled);
        }
    }
}
