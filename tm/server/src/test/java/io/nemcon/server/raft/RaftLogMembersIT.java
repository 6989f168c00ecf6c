package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static io.nemcon.server.raft.TestGroup.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.Role;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftLogMembersIT {

    @TempDir
    Path folder;

    private static void wipe(TestNode node) throws IOException {
        try (Stream<Path> files = Files.walk(node.config().folder())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** At whichever node leads, until it is done: also by an attempt whose answer was lost with its leader. */
    private static void change(
            TestGroup group,
            BiFunction<RaftMembers, WireEndpoint, CompletableFuture<Void>> change,
            WireEndpoint member,
            Predicate<List<RaftMembers.Member>> done) {
        await().atMost(TIMEOUT).pollInterval(50, TimeUnit.MILLISECONDS).until(() -> {
            RaftMembers members = group.awaitLeader().log().members();
            return get(change.apply(members, member).handle((changed, failure) -> failure == null))
                    || !members.list().isEmpty() && done.test(members.list());
        });
    }

    private static void remove(
            TestGroup group,
            BiFunction<RaftMembers, WireEndpoint, CompletableFuture<Void>> change,
            WireEndpoint member) {
        change(
                group,
                change,
                member,
                members -> members.stream().noneMatch(one -> one.node().equals(member)));
    }

    private static void add(
            TestGroup group,
            BiFunction<RaftMembers, WireEndpoint, CompletableFuture<Void>> change,
            WireEndpoint member) {
        change(
                group,
                change,
                member,
                members -> members.stream().anyMatch(one -> one.node().equals(member)));
    }

    @Test
    void aVoterWithAWipedDiskDoesNotCountUntilItIsAddedAgain() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            group.commitSurely("known to all");
            group.nodes().forEach(node -> group.awaitEntries(node, List.of("known to all")));
            TestNode wiped = group.others(group.awaitLeader()).get(0);
            wiped.stop();
            wipe(wiped);
            wiped.start();
            TestNode leader = group.awaitLeader();
            TestNode third = group.others(leader).stream()
                    .filter(node -> node != wiped)
                    .findFirst()
                    .orElseThrow();
            third.stop();

            await().atMost(TIMEOUT).until(() -> leader.state().role() == Role.CANDIDATE);
            await().during(RaftTimings.standard().electionTimeout().multipliedBy(5))
                    .atMost(TIMEOUT)
                    .until(() -> !leader.leads() && !wiped.leads());
            assertThat(wiped.recorder().entries()).isEmpty();

            third.start();
            remove(group, RaftMembers::removeVoter, wiped.self());
            add(group, RaftMembers::addVoter, wiped.self());
            group.awaitEntries(wiped, List.of("known to all"));
            third.stop();
            group.commitSurely("with its vote");
            group.checkAllTheSame();
        }
    }

    @Test
    void aNodeThatWasRemovedIsLeftInPeaceByTheOthersAlsoAfterARestart() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            group.commitSurely("known to all");
            TestNode leader = group.awaitLeader();
            TestNode removed = group.others(leader).get(0);
            TestNode follower = group.others(leader).get(1);
            await().atMost(TIMEOUT).until(() -> group.network().isLinked(follower.self(), removed.self()));

            remove(group, RaftMembers::removeVoter, removed.self());

            for (TestNode node : List.of(leader, follower)) {
                await().atMost(TIMEOUT).until(() -> !group.network().isLinked(node.self(), removed.self()));
            }
            follower.stop();
            follower.start();
            group.commitSurely("after");
            group.awaitEntries(follower, List.of("after"));
            await().atMost(TIMEOUT).until(() -> !group.network().isLinked(follower.self(), removed.self()));
        }
    }

    @Test
    void aVoterWithADamagedLogDoesNotStartAndMayComeBackWithAnEmptyFolder() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3).start()) {
            group.commitSurely("known to all");
            TestNode leader = group.awaitLeader();
            TestNode damaged = group.others(leader).get(0);
            TestNode away = group.others(leader).get(1);
            group.awaitEntries(away, List.of("known to all"));
            away.stop();
            List<String> acknowledged =
                    IntStream.range(0, 30).mapToObj(number -> "entry " + number).toList();
            acknowledged.forEach(group::commitSurely);
            group.awaitEntries(damaged, acknowledged);
            damaged.stop();
            flipABitOfTheLog(damaged);

            assertThatThrownBy(damaged::start)
                    .isInstanceOf(LogException.class)
                    .hasMessageContainingAll("damaged", "empty folder", "member replace " + damaged.self());

            away.start();
            wipe(damaged);
            damaged.start();
            remove(group, RaftMembers::removeVoter, damaged.self());
            add(group, RaftMembers::addVoter, damaged.self());
            leader.stop();
            group.commitSurely("without the former leader");
            group.awaitEntries(damaged, acknowledged);
            group.checkAllTheSame();
        }
    }

    private static void flipABitOfTheLog(TestNode node) throws IOException {
        Path log;
        try (Stream<Path> files = Files.list(node.config().folder().resolve("log"))) {
            log = files.filter(file -> file.toString().endsWith(".segment"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(log);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        bytes[end / 2] ^= 1;
        Files.write(log, bytes);
    }

    @Test
    void anObserverIsAddedAndMadeAVoter() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1).start()) {
            group.commitSurely("from before");
            TestNode joining = group.join(UnaryOperator.identity());

            add(group, RaftMembers::addObserver, joining.self());
            group.awaitEntries(joining, List.of("from before"));
            remove(group, RaftMembers::removeObserver, joining.self());
            add(group, RaftMembers::addVoter, joining.self());
            group.commitSurely("with two");

            await().atMost(TIMEOUT).until(() -> joining.state().role() == Role.FOLLOWER || joining.leads());
            group.awaitEntries(joining, List.of("with two"));
            group.checkAllTheSame();
        }
    }
}
