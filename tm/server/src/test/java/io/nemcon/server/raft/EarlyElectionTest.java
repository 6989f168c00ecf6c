package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.raft.EarlyElection.Next;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlyElectionTest {

    private static final WireEndpoint A = new WireEndpoint("a", 1);
    private static final WireEndpoint B = new WireEndpoint("b", 1);
    private static final WireEndpoint C = new WireEndpoint("c", 1);
    private static final WireEndpoint D = new WireEndpoint("d", 1);
    private static final WireEndpoint E = new WireEndpoint("e", 1);
    private static final OptionalLong HAS_THE_LEADER = OptionalLong.empty();

    @TempDir
    Path folder;

    private static OptionalLong lostIt(long lastIndex) {
        return OptionalLong.of(lastIndex);
    }

    @Test
    void oneOfThoseWithTheLongestLogStands() {
        assertThat(EarlyElection.next(A, 7, Map.of(B, lostIt(7), C, HAS_THE_LEADER)))
                .isEqualTo(Next.STAND);
        assertThat(EarlyElection.next(B, 7, Map.of(A, lostIt(7), C, HAS_THE_LEADER)))
                .isEqualTo(Next.YIELD);
        assertThat(EarlyElection.next(B, 8, Map.of(A, lostIt(7), C, HAS_THE_LEADER)))
                .isEqualTo(Next.STAND);
        assertThat(EarlyElection.next(A, 7, Map.of(B, lostIt(8), C, HAS_THE_LEADER)))
                .isEqualTo(Next.YIELD);
    }

    @Test
    void nobodyStandsUnlessAMajorityHasLostTheLeader() {
        assertThat(EarlyElection.next(A, 7, Map.of(B, HAS_THE_LEADER, C, HAS_THE_LEADER)))
                .isEqualTo(Next.ASK_AGAIN);
        assertThat(EarlyElection.next(A, 7, Map.of(B, HAS_THE_LEADER))).isEqualTo(Next.ASK_AGAIN);
        Map<WireEndpoint, OptionalLong> two =
                Map.of(B, lostIt(1), C, HAS_THE_LEADER, D, HAS_THE_LEADER, E, HAS_THE_LEADER);
        assertThat(EarlyElection.next(A, 7, two)).isEqualTo(Next.ASK_AGAIN);
        Map<WireEndpoint, OptionalLong> three =
                Map.of(B, lostIt(1), C, lostIt(2), D, HAS_THE_LEADER, E, HAS_THE_LEADER);
        assertThat(EarlyElection.next(A, 7, three)).isEqualTo(Next.STAND);
    }

    /** The election timeout of the followers is longer than the test waits. */
    @Test
    void aLeaderWhoseProcessEndsIsReplacedBeforeAnyTimeout() throws Exception {
        RaftTimings patient = new RaftTimings(
                TestGroup.TIMEOUT.multipliedBy(10),
                Duration.ofSeconds(1),
                RaftTimings.standard().rpcTimeout());
        try (TestGroup group = new TestGroup(
                folder, 3, 0, config -> config.self().equals(config.voters().get(0)) ? config : config.with(patient))) {
            group.start();
            TestNode leader = group.awaitLeader();
            assertThat(leader).isSameAs(group.node(0));
            group.commitSurely("before");
            List<TestNode> others = List.of(group.node(1), group.node(2));
            others.forEach(node -> group.awaitEntries(node, List.of("before")));

            group.network().gone(leader.self());

            TestNode next = group.awaitLeaderAmong(others);
            assertThat(TestGroup.get(next.propose("after")).committed()).isTrue();
        }
    }
}
