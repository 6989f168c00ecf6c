package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cascades fire no triggers. So a branch may not start one, and nobody's cascade may reach an undecided row. */
class MariaDbUndoCascadeIT extends MariaDbUndoBank {

    private NemconDataSource library() throws SQLException {
        return watched(
                "create table author (id int primary key, name varchar(20) unique)",
                "create table book (id int primary key, author int, editor varchar(20), pages int,"
                        + " constraint written foreign key (author) references author (id) on delete cascade,"
                        + " constraint edited foreign key (editor) references author (name) on delete set null on update cascade)",
                "create table review (id int primary key, book int, stars int,"
                        + " foreign key (book) references book (id) on delete cascade)",
                "insert into author values (1, 'ann'), (2, 'ben'), (3, 'cas'), (4, 'dan')",
                "insert into book values (10, 1, 'ben', 100), (40, 4, null, 400)",
                "insert into review values (100, 10, 1), (400, 40, 4)");
    }

    /** Expects that a writer outside of Nemcon is refused because of this transaction. */
    private void assertBlocks(Transaction transaction, String sql) throws SQLException {
        try (Connection connection = connect()) {
            assertThat(refused(connection, "set innodb_lock_wait_timeout = 0", sql))
                    .contains(transaction.gtrid.toString());
        }
    }

    @Test
    void onlyAStatementThatWouldCascadeIsRefusedInABranch() throws Exception {
        NemconDataSource orders = library();
        String before = all("author", "book", "review");

        transactions.begin();
        assertThatThrownBy(() -> execute(orders, "delete from author where id = 1"))
                .hasMessageContainingAll("cascade", "written", "book");
        assertThatThrownBy(() -> execute(orders, "replace into author values (2, 'ben')"))
                .hasMessageContaining("edited");
        assertThatThrownBy(() -> execute(orders, "update author set name = 'Ben' where id = 2"))
                .as("the server cascades a change that the collation ignores")
                .hasMessageContaining("edited");
        transactions.rollback();

        Transaction transaction = voted(
                orders,
                "update author set name = 'anne' where id = 1",
                "update author set id = 5 where id = 2",
                "delete from author where id = 3",
                "delete from review where book = 10",
                "delete from book where author = 1",
                "delete from author where id = 1",
                "insert into author values (6, 'eve')",
                "insert into book values (60, 6, 'eve', 1)");
        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(all("author", "book", "review")).isEqualTo(before);
    }

    /** A cleaner that kept its locks while it waited could make the writer the victim of a deadlock. */
    @Test
    void purgeSkipsKeysLockedByWriter() throws Exception {
        commit(voted(library(), "delete from review where id = 100", "delete from author where id = 3"));
        try (Connection writer = connect();
                Connection cleaner = connect()) {
            writer.setAutoCommit(false);
            assertThat(ask(writer, "select count(*) from " + keysOf("review") + " lock in share mode"))
                    .isEqualTo("1");

            log.purgeExpired(cleaner, 100);

            assertThat(ask("select count(*) from " + keysOf("author"))).isEqualTo("0");
            assertThat(ask("select count(*) from " + keysOf("review"))).isEqualTo("1");
        }
    }

    /** Returns the name of the table that has the ids which branches have given up in this one. */
    private String keysOf(String table) throws SQLException {
        String number = ask("select number from nemcon_guarded_table where name = '" + table + "'");
        return ask("select table_name from information_schema.columns where table_schema = database()"
                + " and column_name = 'id' and table_name like 'nemcon_gone_" + number + "%'");
    }

    @Test
    void theCascadeOfAnotherWriterDoesNotReachUndecidedRows() throws Exception {
        NemconDataSource orders = library();

        Transaction child = voted(orders, "update book set pages = 101 where id = 10");
        assertBlocks(child, "delete from author where id = 1");
        assertBlocks(child, "delete from author where id = 2");
        assertBlocks(child, "update author set name = 'bea' where id = 2");
        execute("update author set id = 7 where id = 2");
        assertThat(undo(child)).isEqualTo(UndoState.UNDONE);

        Transaction removed = voted(orders, "delete from review where id = 100");
        assertBlocks(removed, "delete from author where id = 1");
        assertThat(undo(removed)).isEqualTo(UndoState.UNDONE);

        Transaction grandchild = voted(orders, "update review set stars = 2 where id = 100");
        assertBlocks(grandchild, "delete from author where id = 1");
        execute("delete from author where id = 4", "update author set name = 'bea' where id = 7");
        commit(grandchild);

        assertThat(ask("select group_concat(id, editor) from book")).isEqualTo("10bea");
        execute("delete from author where id = 1");
        assertThat(ask("select count(*) from review")).isEqualTo("0");
    }

    /** With two such keys there are more paths than a trigger follows one by one. */
    @Test
    void aCascadeDownATreeDoesNotReachAnUndecidedRowAtAnyDepth() throws Exception {
        NemconDataSource orders = watched(
                "create table node (id int primary key, parent int, origin int, n int,"
                        + " foreign key (parent) references node (id) on delete cascade,"
                        + " foreign key (origin) references node (id) on delete cascade)",
                "insert into node values (50, 50, null, 0), (60, null, null, 0), (61, 60, null, 0)",
                "insert into node " + TO_20 + "select seq, nullif(seq - 1, 0), null, 0 from n where seq <= 12");

        Transaction transaction =
                voted(orders, "update node set n = 1 where id = 12", "delete from node where id = 50");
        assertBlocks(transaction, "delete from node where id = 1");
        assertBlocks(transaction, "delete from node where id = 10");
        execute("delete from node where id = 60");
        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        execute("delete from node where id = 1");
        assertThat(ask("select group_concat(id) from node")).isEqualTo("50");
    }

    @Test
    void aCascadeIntoAnotherDatabaseIsRefusedAtTheInstallation() throws Exception {
        execute(
                "create database undo_beside",
                "create table undo_beside.card (id int primary key, account int, constraint billed foreign key (account)"
                        + " references " + DATABASE + ".account (id) on delete cascade)");
        try (Connection connection = connect()) {
            assertThat(schema.install(connection, new Choice(List.of(), Capture.UNDO, List.of()))
                            .refusals())
                    .singleElement()
                    .satisfies(refusal -> assertThat(refusal.sentence()).contains("billed", "undo_beside.card"));
        } finally {
            execute("drop database undo_beside");
        }
    }

    @Test
    void cascadingForeignKeyAddedToUnguardedTableIsDetected() throws Exception {
        execute("create table card (id int primary key, account int)");
        install("account");

        execute("alter table card add foreign key (account) references account (id) on delete cascade");

        try (Connection connection = connect()) {
            assertThat(log.describeDamage(connection)).contains("card");
        }
    }
}
