package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.CommittingClient.get;
import static io.nemcon.endtoend.members.OwnNodes.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.log.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes come, are read from, lead and go while the group runs: by the command line, and with transactions under way.
 */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("long")
class MembersEndToEndTest {

    @TempDir
    Path folder;

    /** Runs a command that asks this node, and returns what it said. */
    private static String done(String node, String... arguments) {
        return new NemconShell("--nodes", node, "--timeout", "60000").expect(0, arguments);
    }

    private static String refused(String node, String... arguments) {
        return new NemconShell("--nodes", node, "--timeout", "60000").expect(1, arguments);
    }

    /** A client that knows only an observer can write, and reads from it at every level. */
    @Test
    void anObserverAloneIsEnoughToFindTheGroupAndToReadFrom() throws Exception {
        try (OwnNodes group = new OwnNodes(folder, 1, 1)) {
            String voter = group.awaitLeader();
            CommittingClient before = new CommittingClient(group.client(voter));
            before.commit();
            String observer = group.later(0);
            group.start(observer);
            assertThat(refused(voter, "member", "promote", observer)).contains("add it with 'nemcon member add'");
            assertThat(done(voter, "member", "add", observer))
                    .contains("observer")
                    .contains("Voters that can fail without losing the majority: 0");

            RemoteGroup client = group.client(observer);
            CommittingClient shop = new CommittingClient(client);
            for (int i = 0; i < 20; i++) {
                Gtrid gtrid = shop.commit();
                Query question =
                        new Query.Outcomes(List.of(gtrid, before.committed().get(0)));
                ReadAnswer own = get(client.read(question, ReadLevel.session(0)));
                assertThat(CommittingClient.outcomes(own.answer())).containsOnly(Outcome.COMMITTED);
                ReadAnswer newest = get(client.read(question, ReadLevel.linearizable()));
                assertThat(CommittingClient.outcomes(newest.answer())).containsOnly(Outcome.COMMITTED);
                assertThat(newest.index()).isGreaterThanOrEqualTo(own.index());
            }
            ReadAnswer bounded = get(client.read(new Query.Status(), ReadLevel.bounded(60_000)));
            assertThat(bounded.ageMs(System.nanoTime())).isLessThan(60_000);
            assertThat(get(client.read(new Query.Status(), ReadLevel.any())).index())
                    .isGreaterThanOrEqualTo(bounded.index());
            assertThat(group.role(observer)).isEqualTo(Role.OBSERVER);
        }
    }

    /** The old leader is replaced by a new machine, and no decision waits longer than an election. */
    @Test
    void aLeaderIsReplacedWithTransactionsUnderWay() throws Exception {
        try (OwnNodes group = new OwnNodes(folder, 3, 1)) {
            String old = group.awaitLeader();
            String next = group.later(0);
            String any = String.join(",", group.founders());
            CommittingClient shop = new CommittingClient(group.client());
            try (AutoCloseable work = shop.commitAllTheTime()) {
                group.start(next);
                done(any, "member", "add", next, "--who", "ann", "--reason", "one more");
                done(any, "member", "promote", next);
                assertThat(done(any, "member", "remove", old, "--dry-run")).contains("nothing was changed");
                assertThat(done(any, "member", "remove", old)).contains(next).doesNotContain(old);
                group.stop(old);
                assertThat(done(any, "transfer-leader", "--to", next)).contains(next + " is the leader");
                group.awaitRole(next, Role.LEADER);
            }
            shop.commit();

            assertThat(refused(any, "member", "remove", old)).contains(old + " is not a member of this group");
            assertThat(CommittingClient.outcomes(get(group.client(next).query(shop.latest()))))
                    .containsOnly(Outcome.COMMITTED);
            assertThat(done(next, "audit", "list").lines().skip(1).map(row -> row.replaceAll(" +", " ")))
                    .satisfiesExactly(
                            transfer -> assertThat(transfer).contains("transfer-leader " + next + " yes"),
                            remove -> assertThat(remove).contains("member remove " + old + " yes"),
                            promote -> assertThat(promote).contains("member promote " + next + " yes"),
                            add -> assertThat(add).contains("ann member add " + next + " yes one more"));
        }
    }

    @Test
    void aVoterThatLostItsDiskCountsOnlyAfterItWasRemovedAndAddedAgain() throws Exception {
        try (OwnNodes group = new OwnNodes(folder, 3, 0)) {
            String leader = group.awaitLeader();
            CommittingClient shop = new CommittingClient(group.client(leader));
            shop.commit();
            List<String> others = group.founders().stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            String wiped = others.get(0);
            group.stop(wiped);
            group.wipe(wiped);
            group.start(wiped);

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(refused(leader, "member", "remove", others.get(1)))
                        .contains("2 voters, of which 1 answer")
                        .contains("restart or remove " + wiped);
            });
            assertThat(done(leader, "member", "add", wiped)).contains("is a voter already. If it lost its disk");
            done(leader, "member", "remove", wiped);
            done(leader, "member", "add", wiped);
            assertThat(done(leader, "member", "promote", wiped))
                    .contains("Voters that can fail without losing the majority: 1");
            assertThat(done(leader, "audit", "list", "--what", "member remove", "--long"))
                    .contains("refused: without " + others.get(1), "member remove " + wiped);
            group.stop(others.get(1));

            shop.commit(); // by the leader and the one with the new disk
        }
    }
}
