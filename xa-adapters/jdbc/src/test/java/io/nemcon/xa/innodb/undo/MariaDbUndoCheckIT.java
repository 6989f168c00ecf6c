package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.ChangedRowException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An undo that can't restore a row exactly commits nothing and names the cause, and a person can settle it. */
class MariaDbUndoCheckIT extends MariaDbUndoBank {

    private static final String ITEMS = "select group_concat(id, '=', price order by id) from item";

    private NemconDataSource orders;

    @BeforeEach
    void createItems() throws SQLException {
        orders = watched(
                "create table item (id int primary key, price int)", "insert into item values (1, 10), (2, 20)");
    }

    private List<String> settle(Transaction transaction) throws SQLException {
        try (Connection connection = connect()) {
            List<String> skipped = log.undoSkippingConflicts(connection, id(transaction));
            assertThat(log.stateOf(connection, id(transaction))).isEqualTo(UndoState.UNDONE);
            return skipped;
        }
    }

    @Test
    void rowThatDiffersFromBeforeImageAfterUndoIsReportedAndNothingIsCommitted() throws Exception {
        Transaction transaction = voted(orders, "update item set price = 11 where id = 1", WITHDRAW_TEN);
        execute("create trigger surcharge before update on item for each row set new.price = new.price + 100");

        assertThatThrownBy(() -> undo(transaction))
                .isInstanceOf(ChangedRowException.class)
                .hasMessageStartingWith("row id=1 of table item can't be restored: ")
                .hasMessageContaining("price is 110 instead of 10");
        assertThat(ask(ITEMS)).isEqualTo("1=11,2=20");
        assertThat(ask("select balance from account where id = 1")).isEqualTo("90");

        assertThat(settle(transaction)).singleElement().asString().contains("row id=1 of table item");
        assertThat(ask(ITEMS)).isEqualTo("1=11,2=20");
        assertThat(ask("select balance from account where id = 1")).isEqualTo("100");
    }

    @Test
    void rowChangedByBypassingGuardIsReportedWithItsOldValues() throws Exception {
        execute("alter table item add shelf int default 1");
        install();
        Transaction transaction = voted(orders, "update item set price = 11 where id = 1");
        String triggers = "select group_concat(trigger_name) from information_schema.triggers where trigger_schema"
                + " = database() and event_object_table = 'item' and event_manipulation = 'UPDATE'";
        for (String trigger : ask(triggers).split(",", -1)) {
            execute("drop trigger " + trigger);
        }
        execute("update item set shelf = 99 where id = 1");
        install();

        assertThatThrownBy(() -> undo(transaction)).isInstanceOf(ChangedRowException.class);

        assertThat(settle(transaction)).singleElement().asString().contains("shelf is 99", "price=10");
    }

    @Test
    void rowRestoredUnderDifferentKeyIsReported() throws Exception {
        Transaction transaction = voted(orders, "delete from item where id = 1");
        execute("create trigger renumber before insert on item for each row set new.id = new.id + 100");

        assertThatThrownBy(() -> undo(transaction))
                .isInstanceOf(ChangedRowException.class)
                .hasMessageStartingWith("row id=1 of table item can't be restored: it is missing");
        assertThat(ask(ITEMS)).isEqualTo("2=20");
    }

    @Test
    void serverErrorDuringUndoNamesRowAndOldValuesAndSettlingSkipsOnlyThatRow() throws Exception {
        Transaction transaction = voted(orders, "delete from item");
        execute("alter table item add constraint dear check (price > 15)");

        assertThatThrownBy(() -> undo(transaction))
                .isInstanceOf(ChangedRowException.class)
                .hasMessageStartingWith("row id=1 of table item can't be restored: ")
                .hasMessageContainingAll("dear", "id=1, price=10");
        assertThat(ask(ITEMS)).isNull();

        assertThat(settle(transaction)).singleElement().asString().contains("dear", "id=1, price=10");
        assertThat(ask(ITEMS)).isEqualTo("2=20");
    }

    /** The server fires triggers for such a row, but the row stays unchanged, and so has no guard. */
    @Test
    void undoKeepsOtherWritersChangesToRowsSkippedByUpdateIgnore() throws Exception {
        execute("alter table item add unique (price)", "insert into item values (3, 30), (4, 40)");
        install();
        Transaction transaction = voted(
                orders, "update ignore item set price = 40 where id < 3", "update item set price = 31 where id = 3");
        execute(
                "delete from item where id = 4",
                "update item set price = 21 where id = 2",
                "update item set price = 40 where id = 1");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(ask(ITEMS)).isEqualTo("1=40,2=21,3=30");
    }

    @Test
    void settlingDoesNotSkipARowThatIsOnlyLocked() throws Exception {
        Transaction transaction = voted(orders, "update item set price = 11 where id = 1");
        try (Connection holder = connect();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("select * from item where id = 1 for update");

            assertThatThrownBy(() -> settle(transaction))
                    .isNotInstanceOf(ChangedRowException.class)
                    .hasMessageContaining("another transaction holds a row");
            holder.rollback();
        }

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(ask(ITEMS)).isEqualTo("1=10,2=20");
    }
}
