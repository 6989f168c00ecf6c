package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** The same of branches that the server prepares by itself: their changes are kept, and guard nothing. */
class MariaDbKeptWorkIT extends MariaDbLostWorkIT {

    /** Backups have the table of witnesses too. */
    @Override
    void create() throws Exception {
        super.create();
        makeWitnessTable();
    }

    void makeWitnessTable() throws SQLException {
        TestMariaDb.makeWitnessTable("redo_lost");
    }

    @Override
    void grantForTwoPhaseCommit(String user) throws SQLException {
        dba("grant update on redo_lost.nemcon_witness to " + user);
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
    void aCommitInOnePhaseIsKeptTooAndARollbackLeavesNothing() throws Exception {
        withdrawTen(open("orders"));
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        withdrawTen(source("orders"));
        transactions.rollback();
        dba("update account set balance = 0 where id = 2");

        assertThat(ship()).hasSize(1);
        assertThat(TestMariaDb.ask(url(), "select count(*) from nemcon_images")).isEqualTo("1");
    }
}
