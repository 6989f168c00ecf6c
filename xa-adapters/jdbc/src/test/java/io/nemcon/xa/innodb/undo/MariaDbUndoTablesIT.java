package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tables of all kinds come back as they were, whoever undoes. */
class MariaDbUndoTablesIT extends MariaDbUndoBank {

    /** As an agent elsewhere may be set up. */
    private UndoState undoFromElsewhere(Transaction transaction) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("set time_zone = '+05:45', sql_mode = 'ANSI,TRADITIONAL,PAD_CHAR_TO_FULL_LENGTH'");
            return log.undo(connection, id(transaction));
        }
    }

    /** Types of the columns {@code u} and {@code i}. */
    List<String> ownTypes() {
        return List.of("uuid", "inet6");
    }

    @Test
    void undoRestoresEveryColumnType() throws Exception {
        NemconDataSource orders = watched(
                """
                create table `every ``kind` (
                  id int unsigned zerofill auto_increment primary key, `a ``name` tinyint, f float, d double, n decimal(30, 10),
                  b bit(10), y year, da date, dt datetime(6), ts timestamp(6) null, ti time(3), c char(5),
                  v varchar(20) character set latin1 collate latin1_german2_ci, bi binary(4), vb varbinary(300), t text,
                  bl longblob, e enum('one', 'it''s'), s set('x', 'y', 'z'), j json, u %s, i %s, p point not null,
                  g geometry, vi int as (a_lot + 1) virtual, st int as (a_lot + 2) stored, a_lot int invisible,
                  spatial index (p), unique (t(5)), unique (v, s), fulltext (t))
                """.formatted(ownTypes().toArray()),
                "set sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'",
                """
                insert into `every ``kind` (id, `a ``name`, f, d, n, b, y, da, dt, ts, ti, c, v, bi, vb, t, bl, e, s, j, u, i, p, g, a_lot)
                values (0, 1, 0.1, 1e300 / 3, 1.0000000001, b'1010101010', 1999, '2024-02-31', '0000-00-00', '2024-10-27 01:30:00.123456',
                  '-11:22:33.444', 'ab', 'Straße ', x'00ff', x'00', 'text ', x'00010203', 'it''s', 'x,z', '{"a": [1, null]}', uuid(), '::1',
                  point(1, 2), linestring(point(0, 0), point(1, 1)), 5)
                """,
                "insert into `every ``kind` (id, p) values (7, point(3, 4))");
        String table = "every ``kind";
        String before = all(table);
        Transaction transaction = voted(
                orders,
                "set time_zone = '-08:00'",
                "update `every ``kind` set f = 0.2, t = 'TEXT ', v = 'STRASSE', e = 1, b = 1, p = point(9, 9), a_lot = 6 where id = 0",
                "update `every ``kind` set t = 'Text', dt = now(), ts = now(), j = '{}', u = null, g = null where id = 0",
                "delete from `every ``kind` where id = 0",
                "insert into `every ``kind` (p) values (point(5, 5))",
                "update `every ``kind` set id = 3 where id = 7");

        assertThat(undoFromElsewhere(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all(table)).isEqualTo(before);
    }

    @Test
    void effectsOfApplicationTriggersAreUndoneAndNotRepeated() throws Exception {
        NemconDataSource orders = watched(
                "create table journal (id int auto_increment primary key, what varchar(100))",
                "create table total (id int primary key, changes int)",
                "create table thing (id int primary key, price int, version int not null default 0)",
                "insert into total values (1, 0)",
                "insert into thing values (1, 10, 5), (2, 20, 6), (3, 30, 7)",
                "create trigger thing_version before update on thing for each row set new.version = old.version + 1",
                "create trigger thing_new before insert on thing for each row set new.version = 1",
                """
                create trigger thing_journal after update on thing for each row
                begin
                  insert into journal (what) values (concat(old.price, ' to ', new.price));
                  update total set changes = changes + 1;
                end
                """,
                "create trigger thing_gone after delete on thing for each row insert into journal (what) values ('gone')",
                "create trigger journal_counts after insert on journal for each row update total set changes = changes + 100");
        String before = all("journal", "total", "thing");
        Transaction transaction = voted(
                orders,
                "update thing set price = price + 1",
                "update thing set price = price + 1 where id = 1",
                "delete from thing where id = 3");
        assertThat(ask("select changes from total")).isEqualTo("504");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("journal", "total", "thing")).isEqualTo(before);
        execute("update thing set price = 0", "insert into thing values (4, 1, 0)");
    }

    @Test
    void undoHandlesNoOpUpdatesAndRowsSkippedByIgnore() throws Exception {
        NemconDataSource orders = watched(
                """
                create table boss (tx int primary key, seq int, op int, foreign key (seq) references boss (tx))
                """,
                "create table noted (id int primary key, n int, at timestamp(6) default current_timestamp(6) on update current_timestamp(6))",
                "insert into boss values (1, null, 1), (4, 1, 1)",
                "insert into noted (id, n) values (1, 8), (2, 8), (3, 9)");
        String before = all("boss", "noted");
        execute("update noted set n = 8 where id = 1");
        assertThat(all("boss", "noted")).isEqualTo(before);
        Transaction transaction = voted(
                orders,
                "update noted set n = 8",
                "update noted set n = 8",
                "update ignore boss set seq = 77 where tx = 4",
                "delete ignore from boss where tx = 1",
                "insert ignore into boss values (9, 77, 1), (1, 1, 1), (10, 1, 1)",
                "update boss set tx = 3, seq = 3 where tx = 4");
        assertThat(ask("select group_concat(tx order by tx) from boss")).isEqualTo("1,3,10");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("boss", "noted")).isEqualTo(before);
    }

    @Test
    void guardedTableCannotBeTruncatedOrDropped() throws Exception {
        watched();

        assertThatThrownBy(() -> execute("truncate table account")).hasMessageContaining("nemcon_pin");
        assertThatThrownBy(() -> execute("drop table account")).hasMessageContaining("foreign key");
    }

    @Test
    void undoRestoresPartitionedTableAndWideRows() throws Exception {
        NemconDataSource orders = watched(
                "create table part (id int primary key, v int) partition by range (id) (partition a values less than (10),"
                        + " partition b values less than maxvalue)",
                "create table wide (id int primary key, a varchar(10000), b varchar(5000), c varchar(5000)) character set latin1",
                "create table image (guard int primary key, state varchar(10) unique, tx int, me int, what int, seq int)",
                "insert into image values (1, 'a', 1, 1, 1, 1), (2, 'b', 1, 1, 1, 1)",
                "insert into part " + TO_20 + "select seq, seq from n",
                "insert into wide values (1, repeat('a', 10000), 'b', 'c')");
        String before = all("part", "wide", "image");
        Transaction transaction = voted(
                orders,
                "update part set id = id + 100 where id < 5",
                "delete from part where v > 15",
                "update wide set a = 'b', b = repeat('x', 5000)",
                "delete from wide",
                "update image set state = 'c', me = 7 where guard = 1",
                "delete from image where state = 'b'",
                "insert into image (guard, state) values (3, 'a')");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("part", "wide", "image")).isEqualTo(before);
    }

    @Test
    void rowImageCountIsCorrectAfterStatementAndSavepointRollbacks() throws Exception {
        NemconDataSource orders = watched(
                "create table first (id int primary key, n int)",
                "create table second (id int primary key, n int default 0)",
                "insert into first values (1, 0), (2, 0)",
                """
                create trigger hides after update on first for each row begin
                  declare continue handler for 1062 begin end;
                  insert into second (id) values (new.n), (new.n + 1), (new.n);
                end""",
                """
                create procedure hiding () begin
                  declare continue handler for 1062 begin end;
                  insert into second (id) values (100), (101), (100);
                end""");
        String before = all("first", "second");

        assertThat(undo(voted(orders, "update first set n = 10 where id = 1")))
                .as("hidden by a trigger")
                .isEqualTo(UndoState.UNDONE);
        assertThat(all("first", "second")).isEqualTo(before);

        assertThat(undo(voted(orders, "call hiding()", "update first set n = 10 where id = 1")))
                .as("hidden by a routine")
                .isEqualTo(UndoState.UNDONE);
        assertThat(all("first", "second")).isEqualTo(before);

        transactions.begin();
        execute(orders, "delete from first where id = 2");
        assertThatThrownBy(() -> execute(orders, "insert into second (id) values (1), (2), (1)"))
                .isInstanceOf(SQLException.class);
        transactions.rollback();
        Transaction partly = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            Savepoint savepoint = connection.setSavepoint();
            statement.execute("insert into second (id) values (7)");
            connection.rollback(savepoint);
            statement.execute("insert into second (id) values (8)");
        }
        assertThat(endWorkAndGetBranch(partly).prepare().vote()).hasToString("YES");
        partly.branch("orders").release();
        assertThat(undo(partly)).as("to a savepoint").isEqualTo(UndoState.UNDONE);

        Transaction after = voted(orders, "insert into second (id) values (1), (2)");
        assertThat(ask("select images from nemcon_branch where state = 'V'")).isEqualTo("2");
        assertThat(undo(after)).isEqualTo(UndoState.UNDONE);
        assertThat(all("first", "second")).isEqualTo(before);
    }

    /** Without strict mode the server stores something else than it shows to triggers. */
    @Test
    void undoRestoresValuesThatServerCoercedInNonStrictMode() throws Exception {
        NemconDataSource orders = watched(
                "create table item (id int primary key, n int not null, t varchar(9) not null)",
                "insert into item values (1, 5, 'a'), (2, 6, 'b')");
        String before = all("item");
        Transaction transaction = voted(
                orders,
                "set sql_mode = ''",
                "update item set n = null, t = null where id = 1",
                "update ignore item set n = null",
                "update item set n = 'x' where id = 2");
        assertThat(ask("select group_concat(n) from item")).isEqualTo("0,0");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("item")).isEqualTo(before);
    }

    /** The server computes such a key after the triggers that run before a change. */
    @Test
    void generatedUniqueKeyDerivedFromTriggerValueStaysReservedForBranch() throws Exception {
        NemconDataSource orders = watched(
                "create table page (id int primary key, title varchar(20), slug varchar(20), link varchar(21) as (concat('/', slug)) stored unique)",
                "create trigger slug before update on page for each row set new.slug = lower(new.title)",
                "insert into page (id, title, slug) values (1, 'One', 'one'), (2, 'Two', 'two')");
        String before = all("page");
        Transaction transaction = voted(orders, "update page set title = 'New' where id = 1");

        assertThatThrownBy(() -> execute("insert into page (id, title, slug) values (3, 'One', 'one')"))
                .hasMessageContaining("transaction " + transaction.gtrid);

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(all("page")).isEqualTo(before);
    }

    /** The server inserts while the rows are read, and then undoes all. */
    @Test
    void rowImageCountIsCorrectIfStatementFailsWhileResultIsStreamed() throws Exception {
        NemconDataSource orders = watched();
        String before = all("account");
        Transaction transaction = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.setFetchSize(1);
            ResultSet rows = statement.executeQuery("insert into account values (5, 1), (6, 1), (1, 1) returning id");
            assertThatThrownBy(() -> {
                        while (rows.next()) {
                            assertThat(rows.getInt(1)).isGreaterThan(4);
                        }
                    })
                    .isInstanceOf(SQLException.class);
            statement.setFetchSize(0);
            statement.execute(WITHDRAW_TEN);
        }
        assertThat(endWorkAndGetBranch(transaction).prepare().vote()).hasToString("YES");
        transaction.branch("orders").release();

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        assertThat(all("account")).isEqualTo(before);
    }

    /** Where no routine can hide that a statement was undone, triggers count; else the vote does. */
    @Test
    void storedRowImageCountMatchesImagesAfterSuccessFailureAndSavepointRollback() throws Exception {
        NemconDataSource orders = watched("create table item (id int primary key, n int default 0)");
        String counted = "select concat(images, ' of ', (select count(*) from nemcon_images i where i.tx = b.tx))"
                + " from nemcon_branch b where state = 'V'";

        commit(voted(orders, "insert into item (id) values (1), (2)", "update item set n = 1 where id = 1"));
        Transaction plain = voted(orders, "update item set n = 2", "update item set n = 2");
        assertThat(ask(counted)).isEqualTo("4 of 4");
        assertThat(undo(plain)).isEqualTo(UndoState.UNDONE);

        Transaction failing = transactions.begin();
        execute(orders, "insert into item (id) values (3)");
        assertThatThrownBy(() -> execute(orders, "insert into item (id) values (4), (5), (3)"))
                .isInstanceOf(SQLException.class);
        assertThat(endWorkAndGetBranch(failing).prepare().vote()).hasToString("YES");
        failing.branch("orders").release();
        assertThat(ask(counted)).isEqualTo("1 of 1");
        assertThat(undo(failing)).isEqualTo(UndoState.UNDONE);

        Transaction partly = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            Savepoint savepoint = connection.setSavepoint();
            statement.execute("insert into item (id) values (7)");
            connection.rollback(savepoint);
            statement.execute("insert into item (id) values (8)");
        }
        assertThat(endWorkAndGetBranch(partly).prepare().vote()).hasToString("YES");
        partly.branch("orders").release();
        assertThat(ask(counted)).isEqualTo("1 of 1");
        assertThat(undo(partly)).isEqualTo(UndoState.UNDONE);
    }

    /** As seeds 141 and 162 of the proof found it. */
    @Test
    void rowsSkippedByUpdateIgnoreAreRecognizedWithSpatialAndBitColumns() throws Exception {
        NemconDataSource orders = watched(
                "create table place (id int primary key, at point, b bit(10))",
                "insert into place values (1, st_geomfromtext('POINT(1 2)'), b'0000000001'), (2, null, b'1010101010'), (3, null, null)");
        String before = all("place");

        Transaction transaction = voted(
                orders,
                "update place set at = st_geomfromtext('POINT(3 4)', 4326), b = b'1110101010' where id = 1",
                "update ignore place set id = 9, at = st_geomfromtext('POINT(1 2)', 4326), b = b'1010101011' order by id");

        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(all("place")).isEqualTo(before);
    }
}
