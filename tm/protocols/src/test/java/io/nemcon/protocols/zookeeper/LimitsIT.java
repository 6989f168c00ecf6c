package io.nemcon.protocols.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.node.log.Role;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.TreeLimits;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The limits that a large site meets, on three nodes whose operator has changed the settings. */
class LimitsIT {

    private static final int REQUEST_BYTES = 7 * 1024 * 1024;

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.nemcon.protocols");
    private static final ListAppender<ILoggingEvent> LOGGED = new ListAppender<>();

    private static Ensemble group;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        LOGGED.list = new CopyOnWriteArrayList<>();
        LOGGED.start();
        LOGGER.addAppender(LOGGED);
        group = new Ensemble(
                        folder,
                        3,
                        0,
                        "raft.electionTimeout=5s", // One JVM handles the largest request three times.
                        "zookeeper.minSessionTimeout=2s",
                        "zookeeper.maxSessionTimeout=2m",
                        "zookeeper.maxRequestBytes=" + REQUEST_BYTES,
                        "zookeeper.maxConnections=20")
                .start();
    }

    @AfterAll
    static void stop() throws Exception {
        group.close();
        LOGGER.detachAppender(LOGGED);
    }

    private static void assertLogged(String text) {
        assertThat(LOGGED.list).extracting(ILoggingEvent::getFormattedMessage).anyMatch(line -> line.contains(text));
    }

    private static List<ACL> aclOf(int entries) {
        return IntStream.range(0, entries)
                .mapToObj(i -> new ACL(ZooDefs.Perms.ALL, new Id("digest", i + ":x")))
                .toList();
    }

    @Test
    void aLongAclCausesAWarningAndOneOverTheLimitIsLoggedAsRefused() throws Exception {
        try (Client client = Client.connect(group.with(Role.LEADER).address(), 60_000)) {
            client.zk.create("/long", null, aclOf(TreeLimits.STORED_ACL_ENTRIES_MAX), CreateMode.EPHEMERAL);
            assertLogged("limit aclEntriesMax of 65536 is nearly reached");

            List<ACL> tooLong = aclOf(TreeLimits.STORED_ACL_ENTRIES_MAX + 1);
            assertThatThrownBy(() -> client.zk.create("/longer", null, tooLong, CreateMode.EPHEMERAL))
                    .isInstanceOf(KeeperException.InvalidACLException.class);
            assertLogged("limit aclEntriesMax of 65536 reached");
        }
    }

    @Test
    void longNamesOfInstancesAndManyLoginsCauseWarningsBeforeTheirLimits() throws Exception {
        try (Client client = Client.connect(group.with(Role.LEADER).address(), 60_000)) {
            for (int i = 0; i < 52; i++) {
                client.zk.addAuthInfo("digest", ("user" + i + ":secret").getBytes(StandardCharsets.UTF_8));
            }
            String service = "/services/" + "s".repeat(170);
            client.create("/services", CreateMode.PERSISTENT);
            client.create(service, CreateMode.PERSISTENT);
            client.create(service + "/" + "i".repeat(170), CreateMode.EPHEMERAL);
        }

        assertLogged("limit identitiesMax of 64 is nearly reached");
        assertLogged("limit serviceNameLengthMax of 200 is nearly reached");
        assertLogged("limit instanceIdLengthMax of 200 is nearly reached");
    }

    @ParameterizedTest
    @CsvSource({"1, 2000", "90000, 90000", "500000, 120000"})
    void aSessionGetsItsTimeoutWithinTheSettings(int requestedMs, int grantedMs) throws Exception {
        try (RawClient client = new RawClient(group.with(Role.FOLLOWER))) {
            assertThat(client.connect(requestedMs).getInt()).isEqualTo(grantedMs);
        }
    }

    @Test
    void pathsAndDataAreLimitedOnlyByTheSizeOfARequest() throws Exception {
        String path = "/" + "dubbo".repeat(20_000);
        byte[] data = new byte[REQUEST_BYTES - path.length() - 100];
        try (Client client = Client.connect(group.with(Role.FOLLOWER).address(), 30_000)) {
            client.zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            assertThat(client.zk.exists(path, false).getDataLength()).isEqualTo(data.length);
        }
    }

    @Test
    void largeRequestsWaitWhileOthersTakeTheirMemory() throws Exception {
        Ensemble.Member node = group.member(0);
        long totalMax = new PortLimits(ZooKeeperConfig.Limits.DEFAULTS, () -> 0).requestBytesTotalMax();
        long refusals = node.port().refusals();
        long before = node.port().requests();
        List<RawClient> slow = new ArrayList<>();
        try (Client client = Client.connect(node.address(), 60_000)) {
            for (long left = totalMax; left > 0; left -= REQUEST_BYTES) {
                RawClient one = group.keep(new RawClient(node));
                one.connect(60_000);
                one.out.writeInt((int) Math.min(left, REQUEST_BYTES));
                slow.add(one);
            }
            Ensemble.soon().until(() -> node.port().requests() >= before + slow.size());
            CompletableFuture<Integer> answer = new CompletableFuture<>();
            client.zk.exists(
                    "/" + "a".repeat(100_000), false, (code, path, context, stat) -> answer.complete(code), null);
            try (Client modest = Client.connect(node.address(), 60_000)) {
                assertThat(modest.sees("/")).isTrue();
            }
            assertThat(answer).isNotDone();
            for (RawClient one : slow) {
                one.close();
            }

            assertThat(answer).succeedsWithin(Ensemble.TIMEOUT).isEqualTo(Code.NO_NODE.number());
            assertThat(node.port().refusals()).isEqualTo(refusals);
            assertLogged("limit requestBytesTotalMax of " + totalMax + " is nearly reached");
        }
    }

    @Test
    void aReadWhoseWatchFindsNoRoomLosesItsConnectionAndGetsNoError() throws Exception {
        Ensemble.Member node = group.member(1);
        String name = "a".repeat(1_000_000);
        try (RawClient client = new RawClient(node)) {
            client.connect(60_000);
            assertThatThrownBy(() -> {
                        for (int xid = 1; xid < node.port().watchBytesMax() / name.length(); xid++) {
                            client.send(xid, OpCode.EXISTS, new ExistsRequest("/" + xid + name, true));
                            assertThat(client.receive().getInt(12)).isEqualTo(Code.NO_NODE.number());
                        }
                    })
                    .isInstanceOf(EOFException.class);
        }
        Ensemble.soon().until(() -> node.port().watchBytes() == 0);
    }

    @Test
    void aNodeWarnsWhileTheOthersCouldNotTakeItsClientsOver() throws Exception {
        ZooKeeperPort port = group.with(Role.FOLLOWER).port();
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < 3 * 14; i++) { // Each node is at 70 percent.
            clients.add(group.keep(new RawClient(group.member(i % 3))));
            clients.get(i).connect(120_000);
        }
        Ensemble.soon().until(port::isNearlyFull);

        for (RawClient client : clients) {
            client.close();
        }
        Ensemble.soon().until(() -> !port.isNearlyFull());
    }

    @Test
    void onlyTheLeaderReportsItsFollowers() throws Exception {
        Ensemble.soon()
                .untilAsserted(() -> assertThat(RawClient.ask(group.with(Role.LEADER), "mntr"))
                        .contains("\nzk_synced_followers\t2\n"));
        assertThat(RawClient.ask(group.with(Role.FOLLOWER), "mntr")).doesNotContain("zk_synced_followers");
    }
}
