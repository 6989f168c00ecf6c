package io.nemcon.protocols.zookeeper;

import static org.awaitility.Awaitility.await;

import io.nemcon.node.log.Role;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.wire.handshake.HttpsCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;

/** A group in this process whose nodes serve ZooKeeper's clients. It closes the clients that it has opened. */
public final class Ensemble implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** One node, which can be stopped and started again on the same folder and ports. */
    public final class Member {

        private final int nodePort = freePort();
        private final int clientPort = freePort();
        private TmServer node;
        private ZooKeeperPort port;

        private Member() {}

        public String address() {
            return "127.0.0.1:" + clientPort;
        }

        int clientPort() {
            return clientPort;
        }

        String nodeAddress() {
            return "127.0.0.1:" + nodePort;
        }

        Path folder() {
            return folder.resolve("node-" + nodePort);
        }

        TmServer node() {
            return node;
        }

        ZooKeeperPort port() {
            return port;
        }

        NodeConfig config() throws Exception {
            List<String> all = new ArrayList<>(List.of(
                    "node.listen=" + nodeAddress(),
                    "group.nodes=" + nodeAddresses(members.subList(0, voters)),
                    "group.observers=" + nodeAddresses(members.subList(voters, members.size())),
                    "data.folder=" + folder(),
                    "http.listen=off",
                    "raft.electionTimeout=" + (voters == 1 ? "100ms" : "1s"),
                    "zookeeper.listen=" + address()));
            all.addAll(settings);
            return NodeConfig.read(null, Map.of(), all);
        }

        public void start() throws Exception {
            NodeConfig config = config();
            ZooKeeperConfig own = config.zooKeeper();
            node = new TmServer(config, "test");
            node.start();
            port = new ZooKeeperPort(
                    own,
                    own.certificate() == null ? null : HttpsCertificate.context(own.certificate(), own.privateKey()),
                    node.tree());
            port.start();
        }

        public void stop() {
            if (node != null) {
                port.close();
                node.close();
                node = null;
            }
        }
    }

    private final Path folder;
    private final int voters;
    private final List<String> settings;
    private final List<Member> members = new ArrayList<>();
    private final List<AutoCloseable> clients = new ArrayList<>();

    public Ensemble(Path folder, int voters, int observers, String... settings) {
        this.folder = folder;
        this.voters = voters;
        this.settings = new ArrayList<>(List.of(settings));
        for (int i = 0; i < voters + observers; i++) {
            members.add(new Member());
        }
    }

    /** Returns a port below those that the system gives to outgoing connections, so that it stays free. */
    static int freePort() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(10_000, 30_000);
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // tries another one
            }
        }
    }

    private static String nodeAddresses(List<Member> some) {
        return some.stream().map(Member::nodeAddress).collect(Collectors.joining(","));
    }

    void set(String setting) {
        settings.add(setting);
    }

    public Ensemble start() throws Exception {
        for (Member member : members) {
            member.start();
        }
        return awaitAvailable();
    }

    public Ensemble awaitAvailable() {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> running().stream()
                .allMatch(member -> member.node.tree().isAvailable()));
        return this;
    }

    public Member member(int number) {
        return members.get(number);
    }

    List<Member> running() {
        return members.stream().filter(member -> member.node != null).toList();
    }

    Member with(Role role) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> running().stream()
                                .filter(member -> member.node.state().role() == role)
                                .findFirst(),
                        found -> found.isPresent())
                .orElseThrow();
    }

    String nodeAddresses() {
        return nodeAddresses(members);
    }

    public String addresses() {
        return members.stream().map(Member::address).collect(Collectors.joining(","));
    }

    Client client() throws Exception {
        return client(addresses());
    }

    Client client(String addresses) throws Exception {
        return keep(Client.connect(addresses, 30_000));
    }

    CuratorFramework curator(String addresses, String namespace) throws InterruptedException {
        CuratorFramework curator = keep(CuratorFrameworkFactory.builder()
                .connectString(addresses)
                .namespace(namespace)
                .sessionTimeoutMs(30_000)
                .retryPolicy(new RetryUntilElapsed(60_000, 50))
                .build());
        curator.start();
        curator.blockUntilConnected();
        return curator;
    }

    CuratorFramework curator() throws InterruptedException {
        return curator(addresses(), null);
    }

    <T extends AutoCloseable> T keep(T client) {
        clients.add(0, client);
        return client;
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        members.forEach(Member::stop);
    }
}
