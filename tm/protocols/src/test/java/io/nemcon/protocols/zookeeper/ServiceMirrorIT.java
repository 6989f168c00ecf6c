package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.registry.ServiceDirectory;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.Role;
import io.nemcon.protocols.zookeeper.Ensemble.Member;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.registry.InstanceDetails;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ZooKeeper's client registers below /services, as Nemcon's client sees it. */
class ServiceMirrorIT {

    private static final String SPRING = "org.springframework.cloud.zookeeper.discovery.ZookeeperInstance";
    private static final String DUBBO = "org.apache.dubbo.registry.zookeeper.ZookeeperInstance";

    /** Long enough for several rounds of the mirror. */
    private static final Duration QUIET = Duration.ofMillis(600);

    @TempDir
    Path folder;

    private final AtomicInteger updates = new AtomicInteger();

    @Test
    void aNewLeaderKeepsTheMirroredInstancesAndRemovesOneWhoseSessionExpires() throws Exception {
        try (Ensemble group = new Ensemble(folder, 3, 0).start()) {
            Member leader = group.with(Role.LEADER);
            Client stays = group.client(group.with(Role.FOLLOWER).address());
            createService(stays);
            register(stays, "stays", SPRING);
            register(stays, "provider", DUBBO);
            Nemcon nemcon = group.keep(Nemcon.open(NemconConfig.group(group.nodeAddresses())));
            ServiceDirectory watched = nemcon.registry().directory("orders", "");
            awaitInstances(() -> nemcon.registry().instances("dubbo:orders"), "provider:80 UP");
            register(group.keep(Client.connect(leader.address(), 6_000)), "expires", SPRING);
            awaitInstances(watched::instances, "expires:80 UP", "stays:80 UP");
            RegisteredInstance before = watched.instances().get(1);

            leader.stop();

            awaitInstances(watched::instances, "stays:80 UP");
            assertThat(watched.choose()).isEqualTo(before);
        }
    }

    @Test
    void anInstanceNamesItsCredentialAndGoesWithAClosedAclOrAnOperatorsRemoval() throws Exception {
        Path credentials =
                Files.writeString(folder.resolve("credentials"), "shop.role=application\nshop.secret=shop-secret");
        try (Ensemble group = new Ensemble(folder, 1, 0)) {
            group.set("security.secretFile=" + Files.writeString(folder.resolve("secret"), "the-nodes-secret"));
            group.set("security.credentialsFile=" + credentials);
            Client client = group.start().client(group.addresses());
            client.zk.addAuthInfo("digest", "shop:shop-secret".getBytes(UTF_8));
            createService(client);
            register(client, "closed", SPRING);
            register(client, "removed", DUBBO);
            InstanceKey closed = new InstanceKey(new ServiceName("orders"), "closed");
            InstanceKey removed = new InstanceKey(new ServiceName("dubbo:orders"), "removed");
            InstanceDetails details = Ensemble.soon()
                    .until(() -> group.detailsOf(removed), found -> !found.isEmpty())
                    .get(0);
            assertThat(details.credential()).isEqualTo("shop");

            group.remove(details);
            assertThat(client.zk.getChildren("/services/orders", false)).containsExactly("closed");
            Ensemble.soon().during(QUIET).until(() -> group.detailsOf(removed).isEmpty());

            assertThat(group.detailsOf(closed)).hasSize(1);
            client.zk.setACL("/services/orders/closed", ZooDefs.Ids.CREATOR_ALL_ACL, -1);
            Ensemble.soon().until(() -> group.detailsOf(closed).isEmpty());
        }
    }

    @Test
    void theMirrorWaitsForTheUpgradeYieldsToOwnClientsIsQuietAndShowsAFailedTree() throws Exception {
        try (Ensemble group = new Ensemble(folder, 1, 0)) {
            NodeConfig config = group.member(0).config();
            try (TmServer old = start(config, LedgerVersions.WITH_TREE);
                    ZooKeeperPort port = new ZooKeeperPort(config.zooKeeper(), null, old)) {
                port.start();
                try (Client client = Client.connect(group.addresses(), 30_000)) {
                    createService(client);
                    create(client, "a", payload("mirrored", SPRING), CreateMode.PERSISTENT);
                    create(client, "malformed", "{\"address\"".getBytes(UTF_8), CreateMode.PERSISTENT);
                    create(client, "huge", new byte[500_000], CreateMode.PERSISTENT);
                }
                assertUpdatesStayAt(0);
            }
            try (TmServer node = start(config, LedgerVersions.OURS.newest());
                    Nemcon nemcon = Nemcon.open(
                            NemconConfig.group(group.nodeAddresses()).sessionTtl(TIMEOUT))) {
                Supplier<List<RegisteredInstance>> orders =
                        () -> nemcon.registry().instances("orders");
                awaitInstances(orders, "mirrored:80 UP");

                OwnInstance own = nemcon.registry()
                        .register(Registration.of("orders", "own:80").id("a"));
                awaitInstances(orders, "own:80 UP");
                assertUpdatesStayAt(1);
                own.close();
                awaitInstances(orders, "mirrored:80 UP");

                node.tree().execute(() -> {
                    throw new IllegalStateException("a planted fault");
                });
                awaitInstances(orders, "mirrored:80 UNKNOWN");
                assertUpdatesStayAt(3);
                assertThat(node.stopped()).isNotDone();
            }
            try (TmServer repaired = start(config, LedgerVersions.OURS.newest());
                    Nemcon nemcon = Nemcon.open(NemconConfig.group(group.nodeAddresses()))) {
                awaitInstances(() -> nemcon.registry().instances("orders"), "mirrored:80 UP");
                assertThat(repaired.tree().hasFailed()).isFalse();
            }
        }
    }

    /** Starts a node that knows the versions up to this one, and counts the updates that it tries to propose. */
    private TmServer start(NodeConfig config, int version) throws Exception {
        TmServer node = new TmServer(Host.real(), config, "test", new LedgerVersions(version, command -> {
            if (command instanceof Command.UpdateForeign) {
                updates.incrementAndGet();
            }
            return LedgerVersions.OURS.neededBy().applyAsInt(command);
        }));
        node.start();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(node.tree()::isAvailable);
        return node;
    }

    private void assertUpdatesStayAt(int count) {
        await().during(QUIET)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(updates).hasValue(count));
    }

    private static void awaitInstances(Supplier<List<RegisteredInstance>> instances, String... expected) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(instances.get())
                        .extracting(one ->
                                one.instance().address() + " " + one.instance().health())
                        .containsExactly(expected));
    }

    private static void createService(Client client) throws Exception {
        client.create("/services", CreateMode.PERSISTENT);
        client.create("/services/orders", CreateMode.PERSISTENT);
    }

    private static void register(Client client, String host, String type) throws Exception {
        create(client, host, payload(host, type), CreateMode.EPHEMERAL);
    }

    private static void create(Client client, String id, byte[] data, CreateMode mode) throws Exception {
        client.zk.create("/services/orders/" + id, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static byte[] payload(String host, String type) {
        return ("{\"address\":\"" + host + "\",\"port\":80,\"payload\":{\"@class\":\"" + type + "\"}}").getBytes(UTF_8);
    }
}
