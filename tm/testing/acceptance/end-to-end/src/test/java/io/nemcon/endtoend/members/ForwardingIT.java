package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.CommittingClient.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.proxy.LinkState;
import io.nemcon.node.GroupNews;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client reaches two of three nodes, but not the leader. */
class ForwardingIT extends EndToEnd {

    private static final String SECRET = "secret-of-the-nodes";
    private static final String SHOPS_SECRET = "secret-of-the-shop";

    private ProxiedNodes nodes;
    private Path secretFile;
    private int leader;

    @BeforeEach
    void startGroup() throws Exception {
        secretFile = Files.writeString(folder.resolve("group.secret"), SECRET);
        Path credentials = Files.write(
                folder.resolve("credentials.properties"),
                List.of("shop.role=application", "shop.secret=" + SHOPS_SECRET, "shop.locks=shop/*"));
        nodes = teardown.add(new ProxiedNodes(folder, 3));
        nodes.startAll(
                "security.secretFile=" + secretFile,
                "security.credentialsFile=" + credentials,
                "raft.electionTimeout=2s");
        leader = nodes.awaitLeader();
    }

    private NemconConfig shop() {
        return NemconConfig.group(nodes.addresses()).name("shop").secret(SHOPS_SECRET);
    }

    private RemoteGroup channel(String name, String secret) {
        Duration attempt = Duration.ofSeconds(2);
        List<WireEndpoint> all =
                Stream.of(nodes.addresses().split(",")).map(WireEndpoint::parse).toList();
        return teardown.add(RemoteGroup.forSessions(
                Host.real(),
                new RemoteGroupConfig(name, all, TIMEOUT, attempt, TIMEOUT, List.of()),
                new WireLines(name, new WireSecurity(null, null, null, false, secret), WireLimits.defaults()),
                Risks.NONE));
    }

    private static SessionId openSession(RemoteGroup channel, int ttlMs) {
        Command open = new JoinSecret(1, 0).openSession(SessionKind.CLIENT, "shop", ttlMs);
        return ((Result.SessionOpened) get(channel.propose(open))).session();
    }

    private boolean isAlive(SessionId session) {
        return get(nodes.node(leader).ledgerNode().look(ledger -> ledger.isAlive(session)));
    }

    @Test
    void aLockIsKeptIfTheConnectionFallsSilent() throws Exception {
        keepsItsLockAndItsPermissions(LinkState.HALF_OPEN);
    }

    @Test
    @Tag("release")
    void aLockIsKeptIfTheConnectionIsReset() throws Exception {
        keepsItsLockAndItsPermissions(LinkState.CUT);
    }

    private void keepsItsLockAndItsPermissions(LinkState fault) throws Exception {
        Nemcon shop = teardown.add(Nemcon.open(shop()));
        DistributedLock kept = shop.locks().lock("shop/report");
        kept.lock();

        nodes.link("shop", leader).become(fault);

        // Another session that falls silent now shows when the shop's session would have ended.
        SessionId silent = openSession(channel("silent", SECRET), 10_000);
        eventually().until(() -> !isAlive(silent));
        shop.userTransaction().begin();
        shop.userTransaction().commit();
        kept.unlock();
        assertThatThrownBy(() -> shop.locks().lock("ads/report").lock()).hasMessageContaining("permission denied");
        nodes.link("shop", leader).become(LinkState.CLEAR);
    }

    @Test
    void notificationsAreForwardedAndTheLeaderLearnsOfAClientsEnd() throws Exception {
        nodes.link("shop", leader).become(LinkState.CUT);
        RemoteGroup shop = channel("shop", SHOPS_SECRET);
        CompletableFuture<List<Gtrid>> asked = new CompletableFuture<>();
        shop.onNews(new GroupNews() {
            @Override
            public void ownerAsked(List<Gtrid> gtrids) {
                asked.complete(gtrids);
            }
        });
        SessionId session = openSession(shop, 600_000);
        assertThat(get(shop.heartbeat(session))).isTrue();
        Answer.Group group = (Answer.Group) get(shop.query(new Query.Group()));
        List<Gtrid> pending = List.of(new Gtrid(group.group(), group.incarnation(), session, 1));

        get(channel("agent", SECRET).inquire(pending));
        assertThat(get(asked)).isEqualTo(pending);

        shop.close();
        eventually().until(() -> !isAlive(session));
    }

    @Test
    void theLossOfTheForwardingNodeEndsNoSession() throws Exception {
        int forwarder = (leader + 1) % 3;
        nodes.link("shop", leader).become(LinkState.CUT);
        nodes.link("shop", (leader + 2) % 3).become(LinkState.CUT);
        RemoteGroup shop = channel("shop", SHOPS_SECRET);
        SessionId session = openSession(shop, 600_000);
        assertThat(get(shop.heartbeat(session))).isTrue();

        nodes.stop(forwarder);

        // A session whose own connection closes later shows when the grace period is over.
        RemoteGroup direct = channel("direct", SECRET);
        SessionId other = ((Result.SessionOpened)
                        get(direct.propose(new JoinSecret(2, 0).openSession(SessionKind.CLIENT, "direct", 600_000))))
                .session();
        assertThat(get(direct.heartbeat(other))).isTrue();
        direct.close();
        eventually().until(() -> !isAlive(other));
        nodes.link("shop", (leader + 2) % 3).become(LinkState.CLEAR);
        assertThat(get(shop.heartbeat(session))).isTrue();
    }

    @Test
    @Tag("release")
    void partialAndOneWayPartitionsAreReportedUntilTheyEnd() throws Exception {
        int follower = (leader + 1) % 3;
        int other = (leader + 2) % 3;
        nodes.link("shop", leader).become(LinkState.CUT);
        nodes.link("tm" + follower, other).become(LinkState.CUT);
        teardown.add(Nemcon.open(shop()));
        NemconShell operator = new NemconShell("--nodes", nodes.addresses(), "--secret-file", secretFile.toString());

        eventually()
                .untilAsserted(() -> assertThat(operator.expect(5, "status", "--check"))
                        .contains("Some clients reach the leader only through")
                        .contains(nodes.address(follower) + " cannot reach " + nodes.address(other)));

        nodes.link("shop", leader).become(LinkState.CLEAR);
        nodes.link("tm" + follower, other).become(LinkState.CLEAR);
        eventually().untilAsserted(() -> operator.expect(0, "status", "--check"));
    }
}
