package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.protocols.http.Networks;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.tree.TreeLimits;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions, limits, access and bad input at the port of one node. */
class PortIT {

    @TempDir
    static Path folder;

    private static Ensemble group;
    private static Ensemble.Member member;
    private static Client client;

    @BeforeAll
    static void start() throws Exception {
        group = new Ensemble(folder, 1, 0, "zookeeper.cleanUpInterval=100ms").start();
        member = group.member(0);
        client = group.client();
    }

    @AfterAll
    static void stop() throws Exception {
        group.close();
    }

    @Test
    void aSilentSessionExpiresWithItsNodesWhileOneThatOnlyPingsStays() throws Exception {
        Client pinging = group.keep(Client.connect(member.address(), TreeLimits.SESSION_TIMEOUT_MIN_MS + 2_000));
        pinging.create("/pinging", CreateMode.EPHEMERAL);
        try (RawClient silent = new RawClient(member);
                RawClient again = new RawClient(member)) {
            ByteBuffer granted = silent.connect(8_000);
            assertThat(granted.getInt()).isEqualTo(8_000);
            long session = granted.getLong();
            byte[] password = new byte[granted.getInt()];
            assertThat(granted.get(password).remaining())
                    .as("a read-only flag, which this client did not send")
                    .isZero();
            client.zk.exists("/silent", true);
            silent.send(1, OpCode.CREATE, new CreateRequest("/silent", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 1));
            assertThat(client.nextEvent()).isEqualTo("NodeCreated /silent");
            client.zk.exists("/silent", true);

            assertThat(client.nextEvent()).isEqualTo("NodeDeleted /silent");

            silent.awaitClosed();
            assertThat(again.connect(8_000, session, password).getInt()).isZero();
            assertThat(client.sees("/pinging")).isTrue();
        }
    }

    @Test
    void aSessionMovesOnlyWithItsPasswordAndItsOldConnectionIsClosed() throws Exception {
        try (RawClient first = new RawClient(member);
                RawClient stranger = new RawClient(member);
                RawClient second = new RawClient(member)) {
            ByteBuffer granted = first.connect(1_000_000);
            assertThat(granted.getInt()).isEqualTo(TreeLimits.SESSION_TIMEOUT_MAX_MS);
            long session = granted.getLong();
            byte[] password = new byte[granted.getInt()];
            granted.get(password);

            assertThat(stranger.connect(30_000, session, new byte[16]).getInt()).isZero();
            assertThat(second.connect(30_000, session, password).getLong(8)).isEqualTo(session);
            first.awaitClosed();
        }
    }

    @Test
    void anEmptiedContainerAndAnExpiredTtlNodeAreRemoved() throws Exception {
        client.create("/never-used", CreateMode.CONTAINER);
        client.create("/emptied", CreateMode.CONTAINER);
        client.zk.delete(client.create("/emptied/child", CreateMode.PERSISTENT), -1);
        client.zk.create("/brief", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 200);

        await().atMost(TIMEOUT).until(() -> !client.sees("/emptied") && !client.sees("/brief"));

        assertThat(client.sees("/never-used")).isTrue();
    }

    @Test
    void randomAndOversizedPacketsCloseOnlyTheirOwnConnection() throws Exception {
        Random random = new Random(1);
        List<Integer> types =
                List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 12, 13, 14, 15, 17, 18, 21, 22, 100, 101, 103, 105, 106);
        for (int round = 0; round < 300; round++) {
            try (RawClient raw = new RawClient(member)) {
                raw.connect(4_000);
                ByteBuffer packet = ByteBuffer.allocate(64).putInt(1).putInt(types.get(round % types.size()));
                while (packet.hasRemaining()) {
                    packet.putInt(random.nextInt(3) == 0 ? random.nextInt() : random.nextInt(6) - 1);
                }
                raw.send(packet.array());
                raw.out.writeInt(ZooKeeperConfig.Limits.DEFAULTS.maxRequestBytes() + 1);
                raw.awaitClosed();
            } catch (SocketException closedAtTheFirstPacket) {
                // as it should be
            }
        }

        assertThat(client.sees("/")).isTrue();
        assertThat(member.node().tree().hasFailed()).isFalse();
    }

    @Test
    void aClientThatAsksForMuchAndReadsLateGetsAllRepliesInOrderAndHoldsUpNobody() throws Exception {
        int requests = 4 * PortLimits.REQUESTS_PER_CONNECTION_MAX;
        client.zk.create("/large", new byte[200_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        try (RawClient greedy = new RawClient(member)) {
            greedy.connect(60_000);
            for (int xid = 1; xid <= requests; xid++) {
                greedy.send(xid, OpCode.GET_DATA, new GetDataRequest("/large", false));
            }

            assertThat(client.sees("/large")).isTrue();
            for (int xid = 1; xid <= requests; xid++) {
                assertThat(greedy.receive().getInt()).isEqualTo(xid);
            }
        }
    }

    @Test
    void monitoringToolsGetTheirFourLetterWords() throws Exception {
        assertThat(RawClient.ask(member, "ruok")).isEqualTo("imok");
        assertThat(RawClient.ask(member, "isro")).isEqualTo("rw");
        assertThat(RawClient.ask(member, "srvr"))
                .startsWith("Zookeeper version: 3.")
                .contains("\nMode: leader\n");
        assertThat(RawClient.ask(member, "mntr")).containsPattern("\nzk_znode_count\t\\d+\n");
        assertThat(RawClient.ask(member, "cons")).contains("sid=0x" + Long.toHexString(client.zk.getSessionId()));
        assertThat(RawClient.ask(member, "envi")).contains("\nzookeeper.version=3.");
        assertThat(RawClient.ask(member, "wchp")).contains("not supported");
    }

    @Test
    void aToolThatShutsItsOutputDownAfterTheWordStillGetsTheAnswer() throws Exception {
        for (int i = 0; i < 100; i++) {
            assertThat(FourLetterWordMain.send4LetterWord("127.0.0.1", member.clientPort(), "ruok"))
                    .isEqualTo("imok\n");
        }
    }

    @Test
    void onlyListedNetworksAndThisMachineMayConnect() throws Exception {
        Networks allowed = new Networks(List.of("10.1.0.0/16", "fd00::/8"));

        assertThat(List.of("10.1.2.3", "10.2.0.1", "fd12::1", "fe80::1", "127.0.0.1"))
                .filteredOn(address -> allowed.admit(literal(address)))
                .containsExactly("10.1.2.3", "fd12::1", "127.0.0.1");
    }

    private static InetAddress literal(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException impossible) {
            throw new AssertionError(impossible);
        }
    }

    @Test
    void aPortWithTlsAndALoginServesOnlyClientsThatHaveBoth(@TempDir Path own) throws Exception {
        Process openssl = new ProcessBuilder(("openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=node"
                                + " -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem")
                        .split(" "))
                .directory(own.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.waitFor()).as(output).isZero();
        try (Ensemble guarded = new Ensemble(
                        own,
                        1,
                        0,
                        "zookeeper.certificate=" + own.resolve("certificate.pem"),
                        "zookeeper.privateKey=" + own.resolve("key.pem"),
                        "zookeeper.loginFile=" + Files.writeString(own.resolve("login"), "shop:a long password\n"))
                .start()) {
            Client right = withTls(guarded, own, "shop:a long password");
            Client wrong = withTls(guarded, own, "shop:another password");

            assertThat(right.create("/mine", CreateMode.PERSISTENT)).isEqualTo("/mine");
            assertThatThrownBy(() -> wrong.zk.delete("/mine", -1))
                    .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
            assertThat(right.sees("/mine")).isTrue();
            assertThat(RawClient.ask(guarded.member(0), "ruok and more")).doesNotContain("imok");
        }
    }

    private static Client withTls(Ensemble guarded, Path files, String login) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty(
                "zookeeper.ssl.trustStore.location",
                files.resolve("certificate.pem").toString());
        Client secure = guarded.keep(new Client(guarded.addresses(), 30_000, config));
        secure.zk.addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
        secure.awaitState(KeeperState.SyncConnected);
        return secure;
    }
}
