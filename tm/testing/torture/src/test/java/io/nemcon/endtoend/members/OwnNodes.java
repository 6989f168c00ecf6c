package io.nemcon.endtoend.members;

import static org.awaitility.Awaitility.await;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.Role;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** coordinator nodes in this process, each as its configuration says, and clients that know some of them. */
final class OwnNodes implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path folder;
    private final List<String> nodes = new ArrayList<>();
    private final Map<String, TmServer> servers = new LinkedHashMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final int founders;
    private LedgerVersions versions;

    /** @param later nodes that may join once the group runs */
    OwnNodes(Path folder, int founders, int later) throws Exception {
        this(folder, founders, later, LedgerVersions.OURS);
    }

    /** @param versions what its nodes know */
    OwnNodes(Path folder, int founders, int later, LedgerVersions versions) throws Exception {
        this.folder = folder;
        this.founders = founders;
        this.versions = versions;
        FreePorts.find(founders + later).forEach(port -> nodes.add("127.0.0.1:" + port));
        for (String founder : founders()) {
            start(founder);
        }
    }

    List<String> founders() {
        return nodes.subList(0, founders);
    }

    /** One that was not there when the group was formed. */
    String later(int number) {
        return nodes.get(founders + number);
    }

    /** Nodes that start from now on are of this release. */
    void upgrade() {
        versions = LedgerVersions.OURS;
    }

    void start(String node) throws Exception {
        start(node, Host.real());
    }

    /** Starts a node on a machine with clocks of its own. */
    void start(String node, Host machine) throws Exception {
        TmServer server = new TmServer(
                machine,
                NodeConfig.read(
                        null,
                        Map.of(),
                        List.of(
                                "node.listen=" + node,
                                "group.nodes=" + String.join(",", founders()),
                                "group.join=" + !founders().contains(node),
                                "raft.electionTimeout=1s",
                                "data.folder=" + folderOf(node))),
                "test",
                versions);
        server.start();
        servers.put(node, server);
    }

    void stop(String node) {
        TmServer server = servers.remove(node);
        if (server != null) {
            server.close();
        }
    }

    private Path folderOf(String node) {
        return folder.resolve(node.replace(':', '-'));
    }

    /** Its disk is lost. */
    void wipe(String node) throws IOException {
        RunFolder.delete(folderOf(node));
    }

    Role role(String node) {
        TmServer server = servers.get(node);
        return server == null ? Role.STOPPED : server.state().role();
    }

    String awaitLeader() {
        await().atMost(TIMEOUT).until(() -> servers.keySet().stream().anyMatch(node -> role(node) == Role.LEADER));
        return servers.keySet().stream()
                .filter(node -> role(node) == Role.LEADER)
                .findFirst()
                .orElseGet(this::awaitLeader);
    }

    void awaitRole(String node, Role role) {
        await().atMost(TIMEOUT).until(() -> role(node) == role);
    }

    /** A client that was told of these nodes alone. */
    RemoteGroup client(String... known) {
        RemoteGroup client =
                connect(TIMEOUT, Stream.of(known).map(WireEndpoint::parse).toList());
        clients.add(client);
        return client;
    }

    /** A client that was told of all founders. */
    RemoteGroup client() {
        return client(founders().toArray(String[]::new));
    }

    /** Returns a client that was told of these nodes, and reads from some of them if that is possible. */
    static RemoteGroup connect(Duration timeout, List<WireEndpoint> known, WireEndpoint... readFrom) {
        Duration attempt = Duration.ofSeconds(5);
        return new RemoteGroup(
                Host.real(),
                new RemoteGroupConfig("test", known, timeout, attempt, attempt, List.of(readFrom)),
                new WireLines("test", WireSecurity.none(), WireLimits.defaults()));
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        List.copyOf(servers.keySet()).forEach(this::stop);
    }
}
