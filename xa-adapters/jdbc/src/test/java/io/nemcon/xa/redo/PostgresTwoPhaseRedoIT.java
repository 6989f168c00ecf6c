package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import org.junit.jupiter.api.Test;

/** Runs the redo tests on PostgreSQL in two-phase mode, where changes are captured only for the redo log. */
class PostgresTwoPhaseRedoIT extends PostgresRedoAfterRestoreIT {

    @Override
    Mode mode() {
        return Mode.TWO_PHASE;
    }

    @Override
    Capture capture() {
        return Capture.REDO;
    }

    @Test
    void redoLogCapturesLastResourceCommit() throws Exception {
        transactions.lastResourceCommitEnabled = true;
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        assertThat(branch.lastResourceRefusal()).isEmpty();
        assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        branch.release();

        assertThat(shipToRedoLog()).hasSize(1);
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

        assertThat(shipToRedoLog()).hasSize(1);
        assertThat(TestPostgres.selectValue(url(), "select count(*) from nemcon.branch"))
                .isEqualTo("1");
    }
}
