package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import org.junit.jupiter.api.Test;

/** The same where PostgreSQL prepares transactions itself, and changes are kept for the redo log alone. */
class PostgresKeptWorkIT extends PostgresLostWorkIT {

    @Override
    Mode mode() {
        return Mode.TWO_PHASE;
    }

    @Override
    Capture capture() {
        return Capture.REDO;
    }

    @Test
    void aCommitThatDecidesItsTransactionIsKeptToo() throws Exception {
        transactions.databasesDecide = true;
        Branch branch = ending(withdrawTen(open("orders")));
        assertThat(branch.readyToDecide()).isEmpty();
        assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        branch.release();

        assertThat(ship()).hasSize(1);
    }

    @Test
    void aCommitInOnePhaseIsKeptTooAndARollbackLeavesNothing() throws Exception {
        withdrawTen(open("orders"));
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        withdrawTen(source("orders"));
        transactions.rollback();

        assertThat(ship()).hasSize(1);
        assertThat(TestPostgres.ask(url(), "select count(*) from nemcon.branch"))
                .isEqualTo("1");
    }
}
