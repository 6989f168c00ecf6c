package io.nemcon.console;

import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Three nodes, each a process with an HTTP port and a ZooKeeper port. */
record WatchedGroup(TmGroup nodes, List<WireEndpoint> http, List<WireEndpoint> zooKeeper) implements AutoCloseable {

    private static final int SIZE = 3;

    static WatchedGroup start(Path folder) throws IOException, InterruptedException {
        List<WireEndpoint> ports = WireEndpoints.free(2 * SIZE);
        List<WireEndpoint> http = ports.subList(0, SIZE);
        List<WireEndpoint> zooKeeper = ports.subList(SIZE, 2 * SIZE);
        GroupLaunch launch = GroupLaunch.of(SIZE)
                .withSettings(node -> Map.of(
                        "http.listen",
                        http.get(node).toString(),
                        "zookeeper.listen",
                        zooKeeper.get(node).toString()));
        return new WatchedGroup(TmGroup.start(folder, launch), http, zooKeeper);
    }

    /** Starts the nodes that do not run. */
    void heal() throws IOException {
        for (TmNodeProcess node : nodes.nodes()) {
            node.startAgain();
        }
    }

    TmNodeProcess leader() throws IOException, InterruptedException {
        return nodes.awaitLeader();
    }

    TmNodeProcess follower() throws IOException, InterruptedException {
        return nodes.otherThan(leader());
    }

    /** Returns the address of a node's console. */
    String console(TmNodeProcess node) {
        return "http://" + http.get(nodes.nodes().indexOf(node)) + "/";
    }

    /** Returns what a node answers at this path. */
    String read(TmNodeProcess node, String path) throws IOException {
        try (InputStream page = URI.create(console(node) + path).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    WireEndpoint zooKeeper(TmNodeProcess node) {
        return zooKeeper.get(nodes.nodes().indexOf(node));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
