package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Work that begins before phase two meets nothing of it. */
class MariaDbAsyncPhaseTwoIT extends MariaDbUndoBank {

    private static final int TIMES = 20;

    /** As a transaction of a client does. Returns whether it did not wait for phase two. */
    private boolean withdrawTenAndGoOn(NemconDataSource orders) throws SQLException {
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        boolean late = branch.commitsLater();
        if (late) {
            branch.release();
            branch.commitLater(end -> {});
        } else {
            assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
            branch.release();
        }
        return late;
    }

    /**
     * The default of the server from 11.6.2 on. It refuses what was committed after the snapshot instead of waiting.
     */
    @Test
    void sameRowCanBeUpdatedRepeatedlyUnderSnapshotIsolation() throws Exception {
        install();
        NemconDataSource orders = open(builder("orders").url(url + ",innodb_snapshot_isolation=ON"));

        for (int i = 0; i < TIMES; i++) {
            withdrawTenAndGoOn(orders);
        }

        assertThat(ask("select balance from account where id = 1")).isEqualTo(Integer.toString(100 - 10 * TIMES));
    }

    @Test
    void readerOfSettledViewSeesItsOwnCommits() throws Exception {
        NemconDataSource orders = watched();
        assertThat(withdrawTenAndGoOn(orders)).isTrue();

        for (int i = 1; i < TIMES; i++) {
            transactions.begin();
            assertThat(query(orders, "select balance from nemcon_settled_account where id = 1"))
                    .isEqualTo(Integer.toString(100 - 10 * i));
            transactions.rollback();
            assertThat(withdrawTenAndGoOn(orders))
                    .as("a snapshot may be older than such a statement")
                    .isFalse();
        }
    }
}
