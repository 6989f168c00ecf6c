package io.nemcon.client.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A client or a command meets nodes of a release that is too old. */
class ReleaseCheckTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final FakeGroup ledger = new FakeGroup();

    private static boolean refuseJoinKeys(WireCall call) {
        boolean unknown = call.method() == LedgerProtocol.READ
                && ReadCodec.decode(call.payload()).query() instanceof Query.JoinKeys;
        if (unknown) {
            call.fail(WireStatus.REFUSED, "the request is invalid", "");
        }
        return unknown;
    }

    private static RemoteGroup connect(WireEndpoint... nodes) {
        return new RemoteGroup(
                Host.real(),
                new RemoteGroupConfig("test", List.of(nodes), TIMEOUT, TIMEOUT, TIMEOUT, List.of()),
                new ReleaseCheck(Host.real(), new WireLines("test", WireSecurity.none(), WireLimits.defaults())));
    }

    @Test
    void anOlderNodeGetsNoRequestUntilItIsUpgraded() {
        try (FakeNode node = new FakeNode(ledger).leads().trick(ReleaseCheckTest::refuseJoinKeys);
                RemoteGroup group = connect(node.endpoint())) {
            assertThatThrownBy(group.query(new Query.Group())::join)
                    .hasMessageContaining(LedgerVersions.refusalOfOlder("node " + node.endpoint()));
            assertThat(ledger.answeredQueryCount(Query.Group.class)).isZero();

            node.trick(call -> false).cut();

            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> group.query(new Query.Group()).join() != null);
        }
    }

    @Test
    void anotherNodeServesInPlaceOfAnOlderOne() {
        try (FakeNode older = new FakeNode(ledger).leads().trick(ReleaseCheckTest::refuseJoinKeys);
                FakeNode current = new FakeNode(ledger).leads();
                RemoteGroup group = connect(older.endpoint(), current.endpoint())) {
            assertThat(group.query(new Query.Group()).join()).isInstanceOf(Answer.Group.class);
        }
    }

    @Test
    void aNodeThatIsStartingIsAskedAgainAndThenNoMore() {
        AtomicInteger requests = new AtomicInteger();
        try (FakeNode node = new FakeNode(ledger).leads().trick(call -> {
                    boolean starting = requests.incrementAndGet() == 1;
                    if (starting) {
                        call.fail(WireStatus.UNAVAILABLE, "this node is starting", "");
                    }
                    return starting;
                });
                RemoteGroup group = connect(node.endpoint())) {
            group.query(new Query.Group()).join();
            group.query(new Query.Group()).join();

            assertThat(ledger.answeredQueryCount(Query.JoinKeys.class)).isOne();
        }
    }
}
