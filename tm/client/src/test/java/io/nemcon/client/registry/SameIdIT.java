package io.nemcon.client.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two that register the same id, as containers do that know themselves as localhost: one has it, and the other one
 * knows that.
 */
class SameIdIT {

    @TempDir
    Path folder;

    private LedgerNode node;
    private Nemcon older;
    private Nemcon newer;

    @BeforeEach
    void processes() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        older = client("older");
        newer = client("newer");
    }

    private Nemcon client(String name) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        return HostedClient.open(Host.real(), config, node.channel(name));
    }

    @AfterEach
    void close() {
        older.close();
        newer.close();
        node.close();
    }

    private SessionId owner(String service) {
        return newer.registry().instances(service).get(0).session();
    }

    private SessionId session(String name) throws Exception {
        try (GroupChannel outside = node.channel("outside")) {
            Answer.Sessions alive =
                    (Answer.Sessions) outside.query(new Query.Sessions()).get(20, TimeUnit.SECONDS);
            return alive.sessions().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow()
                    .session();
        }
    }

    @Test
    void theOlderProcessKnowsThatTheNewerOneHasItsPlace() throws Exception {
        List<Registration> all = List.of(
                Registration.of("session", "localhost:8080"),
                Registration.of("ttl", "localhost:8080").ttl(Duration.ofMinutes(1)),
                Registration.of("persistent", "localhost:8080").persistent());
        List<OwnInstance> before = new ArrayList<>();
        all.forEach(one -> before.add(older.registry().register(one)));
        OwnInstance alone = older.registry().register(Registration.of("session", "localhost:8081"));

        List<OwnInstance> after = new ArrayList<>();
        all.forEach(one -> after.add(newer.registry().register(one)));

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(before).noneMatch(OwnInstance::isRegistered));
        assertThat(after).allMatch(OwnInstance::isRegistered);
        assertThat(alone.isRegistered()).isTrue();
        before.get(0).setHealth(Health.DRAINING);
        before.forEach(OwnInstance::close);
        for (Registration one : all) {
            String service = one.instance().key().service().value();
            assertThat(owner(service)).as(service).isEqualTo(session("newer"));
            assertThat(newer.registry().choose(service).isUp()).isTrue();
        }
    }

    /** Its next session is newer than the other process's, and so it has its place again. */
    @Test
    void whoeverLosesItToANewSessionKnowsItToo() throws Exception {
        OwnInstance first = older.registry().register(Registration.of("orders", "localhost:8080"));
        OwnInstance second = newer.registry().register(Registration.of("orders", "localhost:8080"));
        try (GroupChannel outside = node.channel("outside")) {
            outside.propose(new Command.EndSession(session("older"), EndReason.CLOSED, 0))
                    .get(20, TimeUnit.SECONDS);
        }
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(List.of(first, second))
                        .extracting(OwnInstance::isRegistered)
                        .containsExactly(true, false));
        assertThat(owner("orders")).isEqualTo(session("older"));
    }

    @Test
    void whatOneProcessRegistersTwiceIsThereUntilTheSecondIsClosed() {
        OwnInstance first = newer.registry().register(Registration.of("orders", "localhost:8080"));
        OwnInstance second = newer.registry()
                .register(Registration.of("orders", "localhost:8080").weight(7));
        assertThat(first.isRegistered()).isFalse();
        first.close();
        assertThat(second.isRegistered()).isTrue();
        assertThat(newer.registry().instances("orders"))
                .singleElement()
                .satisfies(row -> assertThat(row.instance().weight()).isEqualTo(7));
        second.close();
        assertThat(newer.registry().instances("orders")).isEmpty();
    }

    @Test
    void nothingComesBetweenAnIdAndWhereItsPageBegins() {
        for (String id : List.of("host:8080", "a", "node-10", "k\u00fc", "x\ud83d\ude00")) {
            String before = PlaceCheck.rightBefore(id);
            assertThat(before).isLessThan(id);
            String last = id.substring(0, id.length() - 1);
            assertThat(last).isLessThan(before);
            assertThat(id + "0").isGreaterThan(id);
        }
        assertThat("host:808/9").isLessThan(PlaceCheck.rightBefore("host:8080"));
    }
}
