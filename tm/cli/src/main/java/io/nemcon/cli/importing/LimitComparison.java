package io.nemcon.cli.importing;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.text.Plurals;
import io.nemcon.core.text.Sizes;
import io.nemcon.node.budget.BudgetStatus;
import io.nemcon.protocols.zookeeper.ZooKeeperSource;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.tree.ImportedNode;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.service.TreeImport;
import io.nemcon.server.tree.service.TreeSettings;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Finds what the clients of a ZooKeeper ensemble do today, and could not do within the limits of the group. */
final class LimitComparison {

    /** Ephemeral nodes that are named in warnings. Further ones are only counted. */
    private static final int NODES_LISTED_MAX = 20;

    private static final int PATH_SHOWN_MAX = 200;

    /** What a request to create a node has besides the path and the data, with the open ACL. */
    private static final int CREATE_OVERHEAD_BYTES = 47;

    private final Map<WireEndpoint, TreeSettings> nodes = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private int unfitNodes;
    private long treeBytes;

    private LimitComparison() {}

    /** Asks the nodes for their limits. Those without the port count only if no node has it yet. */
    static LimitComparison with(GroupClient client) throws InterruptedException {
        LimitComparison comparison = new LimitComparison();
        Map<WireEndpoint, CompletableFuture<byte[]>> answers = new LinkedHashMap<>();
        client.endpoints()
                .forEach(node -> answers.put(
                        node,
                        client.nodes()
                                .call(node, TreeImport.SERVICE, TreeSettings.METHOD, new byte[0], client.timeout())));
        for (Map.Entry<WireEndpoint, CompletableFuture<byte[]>> answer : answers.entrySet()) {
            try {
                comparison.nodes.put(
                        answer.getKey(),
                        TreeSettings.fromBytes(answer.getValue().get()));
            } catch (ExecutionException failed) {
                comparison.warnings.add(
                        "the limits of node " + answer.getKey()
                                + " were not compared, because it is down or needs an upgrade to the version of this command-line tool");
            }
        }
        if (comparison.nodes.values().stream().anyMatch(TreeSettings::hasPort)) {
            comparison.nodes.values().removeIf(settings -> !settings.hasPort());
        }
        return comparison;
    }

    int maxRequestBytes() {
        return nodes.values().stream()
                .mapToInt(TreeSettings::maxRequestBytes)
                .min()
                .orElse(ZooKeeperConfig.Limits.DEFAULTS.maxRequestBytes());
    }

    void compareSessionTimeouts(WireEndpoint source) throws IOException {
        int minMs = ZooKeeperSource.negotiateTimeoutMs(source, 1);
        int maxMs = ZooKeeperSource.negotiateTimeoutMs(source, Integer.MAX_VALUE);
        nodes.forEach((node, settings) -> {
            if (settings.maxSessionTimeoutMs() < maxMs) {
                warnings.add("node " + node + " cuts session timeouts to " + settings.maxSessionTimeoutMs()
                        + " ms, so clients could lose their locks sooner than they expect: set"
                        + " zookeeper.maxSessionTimeout=" + maxMs + "ms, as in ZooKeeper");
            }
            if (settings.minSessionTimeoutMs() != minMs) {
                warnings.add("the shortest session timeout of node " + node + " is " + settings.minSessionTimeoutMs()
                        + " ms: set zookeeper.minSessionTimeout=" + minMs + "ms, as in ZooKeeper");
            }
        });
    }

    void addPersistent(ImportedNode node) {
        treeBytes += node.bytesAs(Node.Kind.PERSISTENT);
    }

    void addEphemeral(ImportedNode node) {
        treeBytes += node.bytesAs(Node.Kind.EPHEMERAL);
        byte[] data = node.data();
        int requestBytes = CREATE_OVERHEAD_BYTES
                + node.path().getBytes(StandardCharsets.UTF_8).length
                + (data == null ? 0 : data.length);
        String obstacle = requestBytes > maxRequestBytes()
                ? "its request has " + requestBytes + " bytes, but zookeeper.maxRequestBytes is " + maxRequestBytes()
                : node.obstacle();
        if (!obstacle.isEmpty() && ++unfitNodes <= NODES_LISTED_MAX) {
            warnings.add("the ephemeral node " + ForeignText.shown(node.path(), PATH_SHOWN_MAX)
                    + " could not be created in the group, because " + obstacle);
        }
    }

    List<String> warnings() {
        List<String> all = new ArrayList<>(warnings);
        if (unfitNodes > NODES_LISTED_MAX) {
            all.add("in all, " + Plurals.count(unfitNodes, "ephemeral node") + " could not be created");
        }
        long room = nodes.values().stream()
                .mapToLong(TreeSettings::treeBytesMax)
                .min()
                .orElse(Long.MAX_VALUE);
        if (treeBytes > BudgetStatus.WARNING_RATIO * room) {
            all.add("with its ephemeral nodes the tree takes " + Sizes.rounded(treeBytes)
                    + ", and the memory budget allows it " + Sizes.rounded(room)
                    + ": raise the heap (-Xmx) of all nodes");
        }
        return all;
    }
}
