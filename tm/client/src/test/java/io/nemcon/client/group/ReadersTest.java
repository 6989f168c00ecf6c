package io.nemcon.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which node a client reads from, over real sockets: an observer nearby, while that can answer. */
class ReadersTest {

    private static final Query STATUS = new Query.Status();
    private static final Duration LONG = Duration.ofSeconds(60);

    private final FakeGroup ledger = new FakeGroup();
    private final FakeNode leader = new FakeNode(ledger).leads();
    private final FakeNode near = new FakeNode(ledger).leads();
    private RemoteGroup group;

    @BeforeEach
    void connect() throws Exception {
        group = new RemoteGroup(
                Host.real(),
                new RemoteGroupConfig("test", List.of(leader.endpoint()), LONG, LONG, LONG, List.of(near.endpoint())),
                new WireLines("test", WireSecurity.none(), WireLimits.defaults()));
        Awaitility.await()
                .atMost(LONG)
                .until(() -> group.nodes().lines().stream().allMatch(NodeConnection::isUp));
    }

    @AfterEach
    void close() {
        group.close();
        near.close();
        leader.close();
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private ReadAnswer read(ReadLevel level) throws Exception {
        return get(group.read(STATUS, level));
    }

    @Test
    void thePreferredNodeAnswersAllReads() throws Exception {
        for (int i = 0; i < 10; i++) {
            read(ReadLevel.any());
            read(ReadLevel.linearizable());
        }

        assertThat(near.payloads()).hasSize(20);
        assertThat(leader.payloads()).isEmpty();
    }

    @Test
    void anotherOneAnswersWhileThePreferredOneCanNot() throws Exception {
        near.trick(call -> {
            call.fail(WireStatus.UNAVAILABLE, "no leader", "");
            return true;
        });
        for (int i = 0; i < 10; i++) {
            read(ReadLevel.bounded(60_000));
        }

        assertThat(near.payloads())
                .as("asked once, and then left alone for a while")
                .hasSize(1);
        assertThat(leader.payloads()).hasSize(10);
    }

    /** A paused node may have looked how old its state is, and answered long after (etcd#20418). */
    @Test
    void anAnswerThatIsTooOldWhenItComesIsNone() throws Exception {
        near.trick(call -> {
            near.answerAged(call, 120_000);
            return true;
        });

        assertThat(read(ReadLevel.bounded(60_000)).ageMs(System.nanoTime())).isLessThan(60_000);
        assertThat(near.payloads()).hasSize(1);
        assertThat(read(ReadLevel.any()).answer()).isNotNull();
    }

    @Test
    void aSessionReadsNothingOlderThanItsOwnWrite() throws Exception {
        get(group.propose(new Command.OpenSession(1, 2, SessionKind.CLIENT, "test", 10_000)));
        read(ReadLevel.session(3));

        byte[] asked = near.payloads().get(0);
        assertThat(ReadCodec.decode(asked).level()).isEqualTo(ReadLevel.session(FakeNode.INDEX));
    }
}
