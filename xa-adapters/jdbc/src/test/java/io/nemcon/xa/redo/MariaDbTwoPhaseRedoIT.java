package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/**
 * Runs the redo tests on MariaDB in two-phase mode, where changes are captured only for the redo log and the triggers
 * block no other writers.
 */
class MariaDbTwoPhaseRedoIT extends MariaDbRedoAfterRestoreIT {

    /** Also creates the commit marker table, so that backups contain it. */
    @Override
    void createEmptyDatabase() throws Exception {
        super.createEmptyDatabase();
        createCommitMarkerTable();
    }

    void createCommitMarkerTable() throws SQLException {
        TestMariaDb.createCommitMarkerTable("redo_lost");
    }

    @Override
    void grantForTwoPhaseCommit(String user) throws SQLException {
        executeAsDba("grant update on redo_lost.nemcon_witness to " + user);
    }

    @Override
    Mode mode() {
        return Mode.TWO_PHASE;
    }

    @Override
    Capture capture() {
        return Capture.REDO;
    }

    @Test
    void runningApplicationCapturesOnceTheInstallationHasReturned() throws Exception {
        assertCapturesAfterLateInstallation();
    }

    @Test
    void redoLogCapturesOnePhaseCommitButNotRollback() throws Exception {
        withdrawTen(open("orders"));
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        withdrawTen(source("orders"));
        transactions.rollback();
        executeAsDba("update account set balance = 0 where id = 2");

        assertThat(shipToRedoLog()).hasSize(1);
        assertThat(TestMariaDb.selectValue(url(), "select count(*) from nemcon_images"))
                .isEqualTo("1");
    }
}
