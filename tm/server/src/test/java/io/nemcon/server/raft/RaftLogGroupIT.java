package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static io.nemcon.server.raft.TestGroup.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.TestNode.Answer;
import io.nemcon.server.raft.rpc.WirePeerLinks;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RaftLogGroupIT {

    @TempDir
    Path folder;

    private TestGroup group(int voters) throws Exception {
        return new TestGroup(folder, voters).start();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void everyNodeAppliesTheSameEntriesAndAnswersReads(int voters) throws Exception {
        try (TestGroup group = group(voters)) {
            group.commitSurely("one");
            group.commitSurely("two");

            for (TestNode node : group.nodes()) {
                await().atMost(TIMEOUT).until(() -> get(node.read()));
                assertThat(node.recorder().entries())
                        .as("a read that is ready sees what was acknowledged before it")
                        .contains("one", "two");
            }
            group.checkAllTheSame();
        }
    }

    @Test
    void followersNameTheLeaderAndTakeNoProposals() throws Exception {
        try (TestGroup group = group(3)) {
            TestNode leader = group.awaitLeader();
            TestNode follower = group.others(leader).get(0);
            await().atMost(TIMEOUT).until(() -> follower.state().role() == Role.FOLLOWER);

            Answer answer = get(follower.propose("not here"));

            assertThat(follower.state())
                    .isEqualTo(new LogState(
                            Role.FOLLOWER, leader.state().term(), leader.self().toString()));
            assertThat(answer.failure()).isEqualTo(ProposeFailure.NOT_LEADER);
            group.commitSurely("here");
            assertThat(leader.recorder().entries()).containsExactly("here");
        }
    }

    /** See {@link WirePeerLinks#CLIENT_LIMITS} and {@link WirePeerLinks#newClient}. */
    @Test
    void answersOfAllPeersArriveOnOneEventLoopThatNoOtherNodeUses() throws Exception {
        try (TestGroup group = group(3)) {
            TestNode leader = group.awaitLeader();
            Set<Thread> ofLeader = awaitReceivers(group, leader);
            leader.stop();
            Set<Thread> ofNextLeader = awaitReceivers(group, group.awaitLeaderAmong(group.others(leader)));

            assertThat(ofLeader).hasSize(1);
            assertThat(ofNextLeader).hasSize(1).doesNotContainAnyElementsOf(ofLeader);
        }
    }

    /** Returns the threads on which a node receives answers, once each running peer has sent it one. */
    private static Set<Thread> awaitReceivers(TestGroup group, TestNode node) {
        List<Set<Thread>> byPeer = group.others(node).stream()
                .map(peer -> group.network().receivers(node.self(), peer.self()))
                .toList();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            group.commitSurely("one more");
            assertThat(byPeer).noneMatch(Set::isEmpty);
        });
        return byPeer.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** A new leader may be elected within the old one's lease, see {@link EarlyElection}. */
    @Test
    void readsAskAQuorumInsteadOfTrustingTheLeadersLease() throws Exception {
        try (TestGroup group = group(3)) {
            TestNode leader = group.awaitLeader();
            group.commitSurely("one");
            assertThat(get(leader.read())).isTrue();

            group.network().cutOff(leader.self());

            assertThat(get(leader.read())).isFalse();
        }
    }

    @Test
    void concurrentProposersEachKeepTheirOrder() throws Exception {
        try (TestGroup group = group(3)) {
            TestNode leader = group.awaitLeader();
            List<List<CompletableFuture<Answer>>> answers = new CopyOnWriteArrayList<>();

            List<Thread> proposers = IntStream.range(0, 4)
                    .mapToObj(proposer -> new Thread(() -> answers.add(IntStream.range(0, 250)
                            .mapToObj(number -> leader.propose(proposer + ":" + number))
                            .toList())))
                    .toList();
            proposers.forEach(Thread::start);
            for (Thread proposer : proposers) {
                proposer.join();
            }

            answers.forEach(own ->
                    own.forEach(answer -> assertThat(get(answer).failure()).isIn(null, ProposeFailure.UNKNOWN)));
            for (int proposer = 0; proposer < 4; proposer++) {
                String mine = proposer + ":";
                assertThat(leader.recorder().entries().stream()
                                .filter(entry -> entry.startsWith(mine))
                                .map(entry -> Integer.valueOf(entry.substring(mine.length()))))
                        .isSorted();
            }
            group.checkAllTheSame();
        }
    }

    @Test
    void aNewLeaderKeepsWhatTheOldOneAcknowledged() throws Exception {
        try (TestGroup group = group(3)) {
            List<String> acknowledged = new CopyOnWriteArrayList<>();
            TestNode old = group.awaitLeader();
            List<CompletableFuture<Void>> answers = IntStream.range(0, 300)
                    .mapToObj(number -> {
                        String entry = "entry " + number;
                        return old.propose(entry).thenAccept(answer -> {
                            if (answer.committed()) {
                                acknowledged.add(entry);
                            }
                        });
                    })
                    .toList();
            get(answers.get(100));
            old.stop();
            answers.forEach(TestGroup::get);

            TestNode next = group.awaitLeader();

            assertThat(next).isNotSameAs(old);
            assertThat(next.recorder().entries()).containsAll(acknowledged);
            group.commitSurely("after");
            old.start();
            group.awaitEntries(old, acknowledged);
            group.awaitEntries(old, List.of("after"));
            group.checkAllTheSame();
        }
    }

    @Test
    void allNodesStoppedAndStartedKnowEverythingAcknowledged() throws Exception {
        try (TestGroup group = group(3)) {
            List<String> entries =
                    IntStream.range(0, 50).mapToObj(number -> "entry " + number).toList();
            entries.forEach(group::commitSurely);
            group.nodes().forEach(TestNode::stop);
            group.start();

            TestNode leader = group.awaitLeader();

            assertThat(leader.recorder().entries()).containsSubsequence(entries);
            group.nodes().forEach(node -> group.awaitEntries(node, entries));
            group.checkAllTheSame();
        }
    }

    @Test
    void termsRiseAndEachHasOneLeader() throws Exception {
        try (TestGroup group = group(3)) {
            TestNode first = group.awaitLeader();
            List<LogState> before = List.copyOf(first.recorder().states());
            first.stop();
            group.awaitLeader();
            first.start();
            group.commitSurely("settled");

            List<LogState> leaders = Stream.concat(
                            before.stream(), group.nodes().stream().flatMap(node -> node.recorder().states().stream()))
                    .filter(state -> state.role() == Role.LEADER)
                    .toList();

            assertThat(leaders).hasSizeGreaterThanOrEqualTo(2);
            assertThat(leaders.stream().map(LogState::term)).doesNotHaveDuplicates();
            group.nodes()
                    .forEach(
                            node -> assertThat(node.recorder().states().stream().map(LogState::term))
                                    .isSorted());
        }
    }

    @Test
    void aLeaderThatIsCutOffAcknowledgesNothingAndAnswersNoRead() throws Exception {
        try (TestGroup group = group(3)) {
            group.commitSurely("before");
            TestNode stale = group.awaitLeader();
            group.network().cutOff(stale.self());

            CompletableFuture<Answer> lost = stale.propose("lost");
            CompletableFuture<Boolean> read = stale.read();
            group.awaitLeaderAmong(group.others(stale));
            CompletableFuture<Boolean> lateRead = stale.read();

            assertThat(get(lost).committed()).isFalse();
            assertThat(get(read)).isFalse();
            assertThat(get(lateRead)).isFalse();
            assertThat(get(lost).failure()).isEqualTo(ProposeFailure.UNKNOWN);
            assertThat(stale.recorder().entries()).containsExactly("before");
            assertThat(stale.state().role()).isNotEqualTo(Role.LEADER);

            TestNode next = group.awaitLeaderAmong(group.others(stale));
            assertThat(get(next.propose("meanwhile")).committed()).isTrue();
            group.network().heal();
            group.awaitEntries(stale, List.of("meanwhile"));
            group.checkAllTheSame();
        }
    }
}
