package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoLog.State;
import java.sql.SQLException;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.result.Row;
import org.h2.table.Table;
import org.h2.value.ValueBigint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Branches in undo mode on embedded H2, and their rows in the undo log. */
class H2UndoTest extends UndoneH2 {

    private final H2UndoLog log = new H2UndoLog();
    private NemconDataSource shop;

    H2UndoTest() {
        super("jdbc:h2:mem:undo;LOCK_TIMEOUT=100");
    }

    @BeforeEach
    void install() throws SQLException {
        for (String sql : ACCOUNTS) {
            run(sql);
        }
        super.install();
        shop = open("shop");
    }

    private String balances() throws SQLException {
        return ask("select balance from account order by id");
    }

    @Test
    void whatHasVotedIsSeenAndGuardedUntilItIsDecided() throws SQLException {
        Transaction transaction = withdrawTen(shop);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        BranchId id = transaction.id("shop");

        assertThat(balances()).isEqualTo("90; 100");
        assertThat(log.stateOf(other, id)).isEqualTo(State.VOTED);
        assertThat(log.open(other)).extracting(one -> one.branch()).containsExactly(id);
        assertThat(log.backlog(other).undecided()).isEqualTo(1);
        assertThatThrownBy(() -> run(WITHDRAW_TEN))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"))
                .hasMessageContaining("row ID=1 of ACCOUNT belongs to transaction " + transaction.gtrid + " of process "
                        + ProcessHandle.current().pid() + ", begun ")
                .hasMessageContaining(" s ago, which is not decided yet; try again");

        commit(branch);
        assertThat(log.stateOf(other, id)).isEqualTo(State.COMMITTED);
        assertThat(log.open(other)).isEmpty();
        run(WITHDRAW_TEN);
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void aCommitInOnePhaseIsNobodysToUndo() throws SQLException {
        Transaction transaction = withdrawTen(shop);
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        run(WITHDRAW_TEN);
        assertThat(log.undo(other, transaction.id("shop"))).isEqualTo(State.COMMITTED);
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void aVoteThatComesAfterItsUndoIsRefused() throws SQLException {
        Transaction transaction = withdrawTen(shop);
        assertThat(log.undo(other, transaction.id("shop"))).isEqualTo(State.UNDONE);
        Branch branch = ending(transaction);
        PrepareAnswer answer = branch.prepare();
        branch.release();
        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why()).contains("was undone before it voted");
        assertThat(balances()).isEqualTo("100; 100");
        commit(voted(shop, WITHDRAW_TEN));
    }

    @Test
    void workOutsideOfTransactionsIsNotCaptured() throws SQLException {
        commit(voted(shop, WITHDRAW_TEN));
        update(shop, WITHDRAW_TEN);
        assertThat(ask("select count(*) from nemcon.image_1")).isEqualTo("1");
        undo(voted(shop, WITHDRAW_TEN));
        assertThat(balances()).isEqualTo("80; 100");
    }

    @Test
    void aRowThatIsLeftAloneIsShownWithTheOldValuesOfAllColumnsThatTheBranchChanged() throws SQLException {
        run("alter table account add note int default 1");
        super.install();
        Transaction transaction = transactions.begin();
        update(shop, "update account set note = 2 where id = 1");
        Branch branch = ending(transaction);
        branch.prepare();
        changePastTheTrigger();

        assertThatThrownBy(() -> log.undo(other, transaction.id("shop")))
                .hasMessageContainingAll("BALANCE is 7", "NOTE is 2, the branch had left 2 and found 1");
        log.undoAllBut(other, transaction.id("shop"));
        branch.release();
    }

    @Test
    void aRowThatWasChangedPastItsGuardStopsTheUndoUntilAPersonHasSettledIt() throws SQLException {
        Transaction transaction = transactions.begin();
        update(shop, "update account set balance = balance - 10");
        Branch branch = ending(transaction);
        branch.prepare();
        BranchId id = transaction.id("shop");
        changePastTheTrigger();

        assertThatThrownBy(() -> log.undo(other, id))
                .isInstanceOfSatisfying(ChangedRowException.class, e -> {
                    assertThat(e.table()).isEqualTo("ACCOUNT");
                    assertThat(e.key()).isEqualTo("ID=1");
                })
                .hasMessageContaining("BALANCE is 7, the branch had left 90 and found 100");
        assertThat(balances()).as("nothing is taken back").isEqualTo("7; 90");
        assertThat(log.stateOf(other, id)).isEqualTo(State.UNDOING);
        assertThatThrownBy(() -> run(WITHDRAW_TEN)).hasMessageContaining("is being undone just now");

        assertThat(log.undoAllBut(other, id))
                .containsExactly("row ID=1 of ACCOUNT: BALANCE is 7, the branch had left 90 and found 100");
        assertThat(balances()).isEqualTo("7; 100");
        assertThat(log.stateOf(other, id)).isEqualTo(State.UNDONE);
        branch.release();
        run(WITHDRAW_TEN);
    }

    /** As nobody can by SQL. */
    private void changePastTheTrigger() throws SQLException {
        SessionLocal session = (SessionLocal) other.unwrap(JdbcConnection.class).getSession();
        Table table = session.getDatabase().getSchema("PUBLIC").getTableOrView(session, "ACCOUNT");
        Row row = table.getRow(session, 1);
        Row changed = table.createRow(row.getValueList().clone(), Row.MEMORY_CALCULATE);
        changed.setValue(1, ValueBigint.get(7));
        table.updateRow(session, row, changed);
        session.commit(false);
    }

    @Test
    void whatNobodyNeedsAnyMoreIsRemoved() throws SQLException {
        commit(voted(shop, WITHDRAW_TEN));
        undo(voted(shop, WITHDRAW_TEN));
        withdrawTen(shop);
        transactions.commitOnePhase();
        assertThat(log.clean(other, 100)).as("too early").isZero();
        assertThat(log.ended(other, FakeTransactions.GROUP, 100)).isEmpty();

        run("update nemcon.branch set since = since - interval '2' day");
        assertThat(log.clean(other, 100)).as("the row of what was undone").isEqualTo(1);
        commit(voted(shop, "delete from account where id = 7")); // a newer one
        assertThat(log.clean(other, 100)).as("images of two").isEqualTo(2);
        assertThat(ask("select count(*) from nemcon.image_1")).isEqualTo("0");
        assertThat(log.clean(other, 100)).as("what was committed in one phase").isEqualTo(1);
        var ended = log.ended(other, FakeTransactions.GROUP, 100);
        assertThat(ended).hasSize(1);
        log.forget(other, FakeTransactions.GROUP, List.of(ended.get(0).branch()));
        assertThat(ask("select count(*) from nemcon.branch"))
                .as("the newer one")
                .isEqualTo("1");
    }
}
