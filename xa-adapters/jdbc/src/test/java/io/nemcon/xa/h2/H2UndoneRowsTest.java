package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A rollback in undo mode leaves every table exactly as it was, whatever SQL the branch ran. */
class H2UndoneRowsTest extends H2UndoFixture {

    H2UndoneRowsTest() {
        super("jdbc:h2:mem:undone;LOCK_TIMEOUT=300");
    }

    private NemconDataSource dataSource;

    static List<List<String>> statementSequences() {
        return List.of(
                List.of("update accounts set amount = amount - 10 where id = 1"),
                List.of("update orders set region = 5 where region = 1 and no = 1"),
                List.of(
                        "update accounts set email = 'tmp' where id = 7",
                        "update accounts set email = 'e7' where id = 8",
                        "update accounts set email = 'e8' where id = 7"),
                List.of("update accounts set email = case id when 1 then 'e2' else 'e1' end where id in (1, 2)"),
                List.of("merge into accounts(email, amount) key(email) values ('e9', 1000), ('new9', 5)"),
                List.of(
                        "merge into accounts a using (values ('e11', 7.0), ('new11', 8.0)) v(e, x) on a.email = v.e"
                                + " when matched then update set amount = v.x when not matched then insert (email, amount) values (v.e, v.x)"),
                List.of(
                        "insert into accounts(email, amount, meta) select 'c' || id, amount, meta from accounts where id < 4"),
                List.of(
                        "delete from accounts where id = 14",
                        "insert into accounts(id, email, amount) overriding system value values (14, 'back', 9)"),
                List.of("delete from accounts where id = 1"), // This cascades to the account's orders.
                List.of("delete from accounts"),
                List.of("update people set boss = 3 where id = 2", "delete from people where id = 1"),
                List.of("update people set id = id + 10"),
                List.of("update swaps set id = 3 - id"),
                List.of("update journaled set id = 3 - id"), // The rows differ only in their keys.
                List.of(
                        "update swaps set v = 'c'",
                        "update swaps set v = 'a'",
                        "update swaps set v = 'd' where id = 1"),
                List.of("update swaps set v = v", "update swaps set v = v"),
                List.of(
                        "update swaps set id = 3 - id",
                        "update swaps set id = id + 1",
                        "delete from swaps where id = 2"),
                List.of(
                        "update \"Odd name\" set \"a b\" = 'x' where \"Id\" = 1",
                        "insert into \"Odd name\" values (7, null)"),
                List.of(
                        "insert into accounts(email, amount) values ('n', 1)",
                        "update accounts set amount = 2 where email = 'n'",
                        "delete from accounts where email = 'n'"),
                List.of(
                        "update types set c = 'X' || c, b = x'00', j = json '[1]', a = array[3], tz = tz + interval '1' hour,"
                                + " d = d + 1, u = random_uuid(), i = 'OTHER', e = 'big', f = 0.0, df = 1.00"),
                List.of("delete from types"),
                List.of("update journaled set v = 2", "delete from journaled where id = 2"));
    }

    @BeforeEach
    void createTablesAndInstallUndoLog() throws SQLException {
        runSql(
                "create table accounts(id bigint generated always as identity primary key, email varchar(100) not null unique,"
                        + " amount numeric(18,2) not null, doubled numeric(20,2) generated always as (amount * 2), meta json,"
                        + " updated_at timestamp(6) default current_timestamp on update current_timestamp)",
                "create table orders(region int, no bigint, account_id bigint not null, qty int not null, note varchar(1000),"
                        + " primary key(region, no), foreign key(account_id) references accounts(id) on delete cascade)",
                "create table people(id int primary key, boss int references people(id) on delete set null on update cascade)",
                "create table swaps(id int primary key, v varchar)",
                "create table \"Odd name\"(\"Id\" int primary key, \"a b\" varchar unique)",
                "create table types(id int primary key, c clob, b blob, j json, a int array, tz timestamp with time zone, d date, u uuid,"
                        + " i varchar_ignorecase, e enum('small', 'big'), f double, df decfloat, iv interval day to second, t time(9))",
                "create table journaled(id int primary key, v int)",
                "create table journal(id identity primary key, what varchar)",
                "insert into accounts(email, amount, meta, updated_at) select 'e' || x, 100, json '{\"a\":1}',"
                        + " timestamp '2020-01-01 00:00:00' from system_range(1, 20)",
                "insert into orders values (1, 1, 1, 5, 'x'), (1, 2, 2, 5, 'y')",
                "insert into people values (1, null), (2, 1), (3, 2)",
                "insert into swaps values (1, 'a'), (2, 'b')",
                "insert into \"Odd name\" values (1, null), (2, null), (3, 'z')",
                "insert into types values (1, repeat('long ', 1000), x'0102', json '{\"k\": [1, null]}', array[1, null, 2],"
                        + " timestamp with time zone '2020-02-03 04:05:06.123456+07:00', date '2020-02-29', random_uuid(), 'Other', 'small',"
                        + " -0.0, 1.0, interval '1 2:03:04' day to second, time '01:02:03.123456789')",
                "insert into journaled values (1, 1), (2, 1)",
                "create trigger journaling after update, delete on journaled for each row call \""
                        + JournalingTrigger.class.getName() + "\"");
        install();
        dataSource = open("shop");
    }

    /** An application trigger that writes each change to a journal table. */
    public static final class JournalingTrigger implements org.h2.api.Trigger {
        @Override
        public void fire(java.sql.Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
            try (var insert = connection.prepareStatement("insert into journal(what) values (?)")) {
                insert.setString(1, oldRow[0] + " changed");
                insert.execute();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("statementSequences")
    void undoRestoresAllTablesExactly(List<String> statements) throws SQLException {
        List<String> before = dumpAllRows();
        var branch = executeAndPrepare(dataSource, statements.toArray(String[]::new));
        assertThat(dumpDecidedRows()).as("what is decided").isEqualTo(before);
        undo(branch);
        assertAllRowsEqual(before);
        assertThat(queryAsString("select count(*) from nemcon.image_1")).isEqualTo("0");
    }

    @Test
    void anInstallationReplacesTheViewOfAnEarlierBuild() throws SQLException {
        List<String> before = dumpAllRows();
        runSql("drop view nemcon_settled.swaps", "create view nemcon_settled.swaps as select * from swaps");

        install();

        var branch = executeAndPrepare(dataSource, "update swaps set v = 'c'");
        assertThat(dumpDecidedRows()).isEqualTo(before);
        undo(branch);
    }

    /** Returns the rows of all tables, read through the views that hide undecided changes. */
    private List<String> dumpDecidedRows() throws SQLException {
        List<String> all = new ArrayList<>();
        for (String table :
                queryRows("select table_name from information_schema.tables where table_schema = 'PUBLIC'")) {
            queryRows("select * from nemcon_settled.\"" + table + "\"")
                    .forEach(row -> all.add("\"PUBLIC\".\"" + table + "\": " + row));
        }
        all.sort(null);
        return all;
    }

    @Test
    void undoRestoresAllRowsAfterPartialRollbackToSavepoint() throws SQLException {
        List<String> before = dumpAllRows();
        var transaction = transactions.begin();
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("update accounts set amount = 1 where id = 1");
            var savepoint = connection.setSavepoint();
            statement.execute("update accounts set amount = 2 where id < 5");
            statement.execute("delete from orders");
            connection.rollback(savepoint);
            statement.execute("update accounts set amount = 3 where id in (1, 2)");
        }
        var branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        assertThat(queryAsString("select amount from accounts where id < 4 order by id"))
                .isEqualTo("3.00; 3.00; 100.00");
        undo(branch);
        assertAllRowsEqual(before);
    }
}
