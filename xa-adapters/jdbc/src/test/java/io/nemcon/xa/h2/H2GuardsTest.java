package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.Branch;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nobody gets at what an undecided branch has changed, removed, added or referred to: so it can always be taken back.
 */
class H2GuardsTest extends UndoneH2 {

    H2GuardsTest() {
        super("jdbc:h2:mem:guards;LOCK_TIMEOUT=20");
    }

    private NemconDataSource shop;

    @BeforeEach
    void create() throws SQLException {
        run(
                "create table accounts(id int primary key, email varchar_ignorecase unique, amount int)",
                "create table orders(no int primary key, account int references accounts(id), qty int)",
                "create table lines(no int references orders(no) on delete cascade, line int, primary key(no, line))",
                "create table places(a varchar, b varchar, what int primary key, unique nulls distinct (a, b))",
                "insert into accounts values (1, 'one', 100), (2, 'two', 100), (3, 'three', 100)",
                "insert into orders values (1, 1, 5), (2, 2, 5)",
                "insert into lines values (1, 1), (1, 2)",
                "insert into places values ('x', null, 1), ('x', 'y', 2)");
        install();
        shop = open("shop");
    }

    private void assertHeld(String sql) {
        assertThatThrownBy(() -> run(sql))
                .as(sql)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(e.getSQLState()).as(e.toString()).isEqualTo("40001"))
                .hasMessageContaining("belongs to transaction")
                .hasMessageContaining("try again");
    }

    /** @param held what others can't do until it is decided; each of it works before and after */
    private void assertGuards(String work, List<String> held, List<String> free) throws SQLException {
        List<String> before = everything();
        Branch branch = voted(shop, work);
        List<String> between = everything();
        held.forEach(this::assertHeld);
        assertAllIsAs(between);
        other.setAutoCommit(false);
        for (String sql : free) {
            run(sql);
        }
        other.rollback();
        other.setAutoCommit(true);
        undo(branch);
        assertAllIsAs(before);
        commit(voted(shop, work));
        other.setAutoCommit(false);
        for (String sql : held) {
            try {
                run(sql);
            } catch (SQLException e) {
                assertThat(e.getSQLState()).as(sql + ": " + e).startsWith("23"); // as it would be without undo mode
            }
        }
        other.rollback();
        other.setAutoCommit(true);
    }

    @Test
    void aRowThatIsToBeLockedOnceItIsDecided() throws SQLException {
        String lock = "select amount from accounts where id = 1 and nemcon.decided('ACCOUNTS', id) for update";
        assertGuards(
                "update accounts set amount = 90 where id = 1",
                List.of(lock, lock.replace("ACCOUNTS", "public.accounts")),
                List.of(lock.replace("id = 1", "id = 2")));
        assertThatThrownBy(() -> run(lock.replace("ACCOUNTS", "nobody")))
                .hasMessageContainingAll("no table named", "has undo mode installed");
        assertThatThrownBy(() -> run(lock.replace(", id)", ")"))).hasMessageContaining("expected 1, got 0");
    }

    @Test
    void aChangedRow() throws SQLException {
        assertGuards(
                "update accounts set amount = 90 where id = 1",
                List.of(
                        "update accounts set amount = 0 where id = 1",
                        "update accounts set amount = 0",
                        "delete from accounts where id = 1",
                        "merge into accounts(id, email, amount) key(id) values (1, 'q', 1)"),
                List.of("update accounts set amount = 0 where id = 2", "insert into orders values (3, 1, 1)"));
    }

    @Test
    void aUniqueValueThatWasGivenUp() throws SQLException {
        assertGuards(
                "update accounts set email = 'new' where id = 3",
                List.of(
                        "insert into accounts values (9, 'three', 0)",
                        "insert into accounts values (9, 'THREE', 0)",
                        "update accounts set email = 'Three' where id = 2"),
                List.of("insert into accounts values (9, 'nine', 0)"));
    }

    @Test
    void aRowThatIsGone() throws SQLException {
        assertGuards(
                "delete from accounts where id = 3",
                List.of("insert into accounts values (3, 'else', 0)", "insert into accounts values (9, 'three', 0)"),
                List.of("insert into accounts values (9, null, 0)"));
    }

    @Test
    void aUniqueValueWithNullsIsNobodys() throws SQLException {
        assertGuards(
                "delete from places",
                List.of("insert into places values ('x', 'y', 9)", "insert into places values ('z', 'z', 1)"),
                List.of("insert into places values ('x', null, 9)"));
    }

    @Test
    void aParentThatIsNew() throws SQLException {
        assertGuards(
                "insert into accounts values (7, 'seven', 0)",
                List.of("insert into orders values (9, 7, 1)", "update orders set account = 7 where no = 1"),
                List.of("insert into orders values (9, 1, 1)"));
    }

    @Test
    void theParentOfAChildThatIsGone() throws SQLException {
        assertGuards(
                "delete from orders where no = 2",
                List.of("delete from accounts where id = 2", "update accounts set id = 8 where id = 2"),
                List.of("update accounts set amount = 1 where id = 2", "delete from accounts where id = 3"));
    }

    @Test
    void whatACascadeTook() throws SQLException {
        assertGuards(
                "delete from orders where no = 1",
                List.of("insert into orders values (1, 1, 1)", "delete from accounts where id = 1"),
                List.of("insert into orders values (9, 1, 1)", "insert into lines values (2, 1)"));
    }

    @Test
    void aRowThatACascadeWouldTake() throws SQLException {
        assertGuards(
                "update lines set line = 5 where line = 2",
                List.of("delete from orders where no = 1"),
                List.of("delete from orders where no = 2"));
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                Connection.TRANSACTION_READ_COMMITTED,
                Connection.TRANSACTION_REPEATABLE_READ,
                Connection.TRANSACTION_SERIALIZABLE
            })
    void whateverASnapshotShows(int isolation) throws SQLException {
        other.setTransactionIsolation(isolation);
        other.setAutoCommit(false);
        ask("select count(*) from accounts");
        Branch branch =
                voted(shop, "update accounts set amount = 90 where id = 1", "delete from accounts where id = 3");
        for (String sql :
                List.of("update accounts set amount = 0 where id = 1", "insert into accounts values (3, 'x', 0)")) {
            assertThatThrownBy(() -> run(sql)).as(sql).isInstanceOf(SQLException.class);
        }
        other.rollback();
        undo(branch);
        assertThat(ask("select amount from accounts order by id")).isEqualTo("100; 100; 100");
    }

    @Test
    void whoeverWaitsGoesOnAtTheCommit() throws Exception {
        run("set lock_timeout 20000");
        Branch branch = voted(shop, "update accounts set amount = amount - 10 where id = 1");
        CompletableFuture<Void> waiting = inAnotherThread("update accounts set amount = amount * 2 where id = 1");
        commit(branch);
        waiting.get();
        assertThat(ask("select amount from accounts where id = 1")).isEqualTo("180");
    }

    @Test
    void whoeverWaitsMakesRoomForAnUndo() throws Exception {
        run("set lock_timeout 20000");
        Branch branch = voted(shop, "update accounts set amount = amount - 10 where id = 1");
        CompletableFuture<Void> waiting = inAnotherThread("update accounts set amount = amount * 2 where id = 1");
        undo(branch);
        assertThatThrownBy(waiting::get).hasMessageContaining("being undone just now; try again");
        assertThat(ask("select amount from accounts where id = 1")).isEqualTo("100");
    }

    /** Returns when it has the row's lock, and so waits for the branch. */
    private CompletableFuture<Void> inAnotherThread(String sql) throws SQLException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        run(sql);
                        end.complete(null);
                    } catch (SQLException e) {
                        end.completeExceptionally(e);
                    }
                })
                .start();
        try (var look = java.sql.DriverManager.getConnection("jdbc:h2:mem:guards", "sa", "");
                var statement = look.createStatement()) {
            while (true) {
                assertThat(end).isNotDone();
                try {
                    statement
                            .executeQuery("select * from accounts where id = 1 for update nowait")
                            .close();
                } catch (SQLException locked) {
                    return end;
                }
            }
        }
    }
}
