package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static io.nemcon.server.raft.TestGroup.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftLogObserverIT {

    @TempDir
    Path folder;

    @Test
    void anObserverFollowsAndAnswersReads() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3, 1, UnaryOperator.identity()).start()) {
            TestNode observer = group.node(3);
            group.commitSurely("seen");

            group.awaitEntries(observer, List.of("seen"));
            await().atMost(TIMEOUT).until(() -> get(observer.read()));

            assertThat(observer.state().role()).isEqualTo(Role.OBSERVER);
            assertThat(observer.state().leader())
                    .isEqualTo(group.awaitLeader().self().toString());
        }
    }

    @Test
    void aMemberIsRemovedByAnotherSpellingOfItsName() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1, 0, UnaryOperator.identity()).start()) {
            group.commitSurely("formed");
            int port = group.join(UnaryOperator.identity()).self().port();
            RaftMembers members = group.awaitLeader().log().members();
            get(members.addObserver(new WireEndpoint("localhost", port)));
            assertThat(members.list()).hasSize(2);

            get(members.removeObserver(new WireEndpoint("LocalHost", port)));

            assertThat(members.list()).hasSize(1);
        }
    }

    @Test
    void anObserverThatJoinsLaterIsSentTheSnapshotAndWhatCameAfterIt() throws Exception {
        SnapshotPolicy often = new SnapshotPolicy(Duration.ofHours(1), 20, Long.MAX_VALUE);
        try (TestGroup group = new TestGroup(folder, 1, 0, config -> config.with(often)).start()) {
            List<String> entries = IntStream.range(0, 100)
                    .mapToObj(number -> "entry " + number)
                    .toList();
            entries.forEach(group::commitSurely);
            TestNode observer = group.join(UnaryOperator.identity());
            await().atMost(TIMEOUT).until(() -> {
                RaftMembers members = group.awaitLeader().log().members();
                return get(members.addObserver(observer.self()).handle((done, failure) -> failure == null));
            });

            group.awaitEntries(observer, entries);
            await().atMost(TIMEOUT).until(() -> get(observer.read()));
            assertThat(observer.recorder().restored()).isEqualTo(1);
            group.checkAllTheSame();
        }
    }

    // Not a majority without its vote, and no candidate itself: one voter of two and an observer stay without a leader.
    @Test
    void anObserverNeverVotes() throws Exception {
        try (TestGroup group = new TestGroup(folder, 2, 1, UnaryOperator.identity()).start()) {
            TestNode observer = group.node(2);
            group.commitSurely("seen");
            group.awaitEntries(observer, List.of("seen"));
            TestNode leader = group.awaitLeader();
            TestNode left = group.others(leader).get(0);
            leader.stop();

            await().atMost(TIMEOUT).until(() -> left.state().role() == Role.CANDIDATE);
            await().during(RaftTimings.standard().electionTimeout().multipliedBy(5))
                    .atMost(TIMEOUT)
                    .until(() -> !left.leads());

            assertThat(observer.recorder().states().stream().map(LogState::role))
                    .containsOnly(Role.OBSERVER);
            leader.start();
            group.commitSurely("with two again");
        }
    }
}
