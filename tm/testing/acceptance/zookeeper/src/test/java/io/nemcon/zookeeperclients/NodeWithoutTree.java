package io.nemcon.zookeeperclients;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Plays a node of the release before the tree: it knows one ledger version less, and opens no ZooKeeper port. */
public final class NodeWithoutTree {

    private NodeWithoutTree() {}

    /** @param arguments {@code server --config FILE} */
    public static void main(String[] arguments) throws Exception {
        NodeConfig config = NodeConfig.read(Path.of(arguments[2]), Map.of(), List.of());
        LedgerVersions versions = new LedgerVersions(LedgerVersions.WITH_TREE - 1, LedgerVersions.OURS.neededBy());
        try (TmServer server = new TmServer(Host.real(), config, "without the tree", versions)) {
            server.start();
            server.stopped().get();
        }
    }
}
