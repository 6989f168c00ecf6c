package io.nemcon.xa.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitMarkers.Absence;
import io.nemcon.xa.failover.RecentCommits.Moment;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecentCommitsTest {

    private static final int THREADS = 6;

    private final RecentCommits commits = new RecentCommits();

    /** Each thread begins a branch, commits it in the database, and records it, with other threads in between. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void keepsTheCommitThatIsLastInTheDatabaseAndNoMoreThanRunAtATime(long seed) {
        Random random = new Random(seed);
        RecentCommits recent = new RecentCommits();
        Moment[] began = new Moment[THREADS];
        BranchId[] committed = new BranchId[THREADS];
        List<BranchId> log = new ArrayList<>();
        int lastRecorded = -1;
        for (int step = 0; step < 2_000; step++) {
            int thread = random.nextInt(THREADS);
            if (began[thread] == null) {
                began[thread] = new Moment(recent.recorded(), "", 0);
            } else if (committed[thread] == null) {
                committed[thread] = branch(log.size() + 1);
                log.add(committed[thread]);
            } else {
                var unused = recent.record(committed[thread], Witness.NONE, began[thread]);
                lastRecorded = Math.max(lastRecorded, log.indexOf(committed[thread]));
                began[thread] = null;
                committed[thread] = null;
                assertThat(recent.snapshot().withRows())
                        .extracting(commit -> commit.branch)
                        .contains(log.get(lastRecorded))
                        .hasSizeLessThanOrEqualTo(THREADS);
            }
        }
    }

    @Test
    void aRowIsKeptUntilAStepHasCountedItsCommit() {
        CompletableFuture<Void> first = commits.record(branch(1), Witness.NONE, new Moment(0, "", 0));
        RecentCommits.Snapshot step = commits.snapshot();
        CompletableFuture<Void> duringTheStep = commits.record(branch(2), Witness.NONE, new Moment(0, "", 0));
        assertThat(first).isNotDone();

        commits.markCounted(step.through());

        assertThat(first).isDone();
        assertThat(duringTheStep).isNotDone();
        assertThat(commits.hasUncounted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "LOST, db1, db1, 0, true",
        "PURGED, db1, db2, 1, false",
        "PREPARED, db1, db2, 1, false",
        "TABLE_GONE, db1, db1, 1, false",
        "TABLE_GONE, db1, db2, 1, true",
        "TABLE_GONE, '', '', 1, false",
        "LOST_OR_PURGED, db1, db1, 1, false",
        "LOST_OR_PURGED, db1, db2, 1, true",
        "LOST_OR_PURGED, '', '', 0, false",
        "LOST_OR_PURGED, '', '', 1, true"
    })
    void aRowThatMayHaveBeenRemovedShowsALossOnlyOnAnotherServer(
            Absence absence, String serverThen, String serverNow, int newConnections, boolean lost)
            throws SQLException {
        var unused = commits.record(branch(1), Witness.NONE, new Moment(0, serverThen, 0));
        CommitMarkers markers = new CommitMarkers() {
            @Override
            public boolean contains(Connection connection, BranchId branch) {
                return false;
            }

            @Override
            public Absence absenceOf(Connection connection, BranchId branch, Witness witness) {
                return absence;
            }
        };

        assertThat(commits.loss(null, markers, new Moment(1, serverNow, newConnections))
                        .isPresent())
                .isEqualTo(lost);
    }

    private static BranchId branch(long sequence) {
        return new BranchId(new Gtrid(new GroupId(1), 1, new SessionId(1), sequence), 1, 1);
    }
}
