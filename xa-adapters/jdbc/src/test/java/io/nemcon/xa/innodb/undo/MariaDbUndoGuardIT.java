package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.undo.ChangedRowException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writers that take no part meet rows, keys and parents of a branch that is not decided. All tests share one
 * installation.
 */
class MariaDbUndoGuardIT extends MariaDbUndoBank {

    /** The port of the server that has it. */
    private static int installed;

    private NemconDataSource orders;

    @Override
    @BeforeEach
    void createDatabase() throws Exception {
        if (installed != port()) {
            super.createDatabase();
            execute(
                    "create table person (id int primary key, mail varchar(50) collate utf8mb4_general_ci unique, age int)",
                    "create table pet (id int primary key, owner int, foreign key (owner) references person (id))");
            install();
            installed = port();
        }
        url = address(DATABASE) + PATIENCE;
        undoWhatATestHasLeft();
        execute(
                "delete from pet",
                "delete from person",
                "insert into person values (1, 'e1', 10), (2, 'e2', 20), (3, 'e3', 30), (4, null, 40)",
                "insert into pet values (1, 1), (2, 2)");
        orders = open("orders");
    }

    /** How a writer that is refused is told who is in its way. */
    String whose(Transaction transaction) {
        return "belongs to transaction " + transaction.gtrid + " of application root, begun ";
    }

    private void undoWhatATestHasLeft() throws SQLException {
        try (Connection connection = connect()) {
            for (var one : log.listUndecided(connection)) {
                log.undo(connection, one.branch());
            }
        }
    }

    private Connection impatient(String isolation) throws SQLException {
        Connection connection = connect();
        try (Statement statement = connection.createStatement()) {
            statement.execute("set innodb_lock_wait_timeout = 0");
            statement.execute("set session transaction isolation level " + isolation);
        }
        return connection;
    }

    private void assertRefused(String... statements) throws SQLException {
        try (Connection other = impatient("repeatable read")) {
            refused(other, statements);
        }
    }

    private void assertUndone(Transaction transaction, String before) throws SQLException {
        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);
        assertThat(all("person", "pet")).isEqualTo(before);
    }

    // ---- rows

    @ParameterizedTest
    @ValueSource(strings = {"read committed", "repeatable read", "serializable"})
    void writeToUndecidedRowIsRefusedAndErrorNamesOwningTransaction(String isolation) throws Exception {
        String before = all("person", "pet");
        try (Connection old = impatient(isolation);
                Connection other = impatient(isolation)) {
            old.setAutoCommit(false);
            ask(old, "select count(*) from nemcon_redo"); // its snapshot is older than the branch
            Transaction transaction = voted(orders, "update person set age = 11 where id = 1");

            assertThat(refused(other, "update person set age = 12 where id = 1"))
                    .contains(whose(transaction))
                    .contains("row id=1 of person", "not decided yet");
            refused(other, "start transaction", "delete from pet", "delete from person where id = 1");
            other.rollback();
            refused(old, "update person set age = 12 where id = 1");
            old.rollback();
            assertUndone(transaction, before);
        }
        execute("update person set age = 12 where id = 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read committed", "repeatable read"})
    void aWriterWaitsUntilTheBranchIsCommittedAndGoesOn(String isolation) throws Exception {
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        try (Connection other = connect()) {
            other.setAutoCommit(false);
            ask(other, "select count(*) from person");
            CompletableFuture<Void> write = CompletableFuture.runAsync(() -> {
                try (Statement statement = other.createStatement()) {
                    statement.executeUpdate("update person set age = age + 1 where id = 1");
                    other.commit();
                } catch (SQLException e) {
                    throw new AssertionError(e);
                }
            });
            await().until(() -> ask("select 1 from information_schema.processlist where state = 'User sleep'") != null);
            assertThat(write).isNotDone();

            commit(transaction);

            write.join();
        }
        assertThat(ask("select age from person where id = 1")).isEqualTo("12");
    }

    /** The writer has locked all notifications since the vote, and waits for the agent that cleans. */
    @Test
    void purgeDoesNotWaitForWriterThatWaitsForBranch() throws Exception {
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        try (Connection agent = patient();
                Connection other = patient()) {
            tellOfMoreBranchesThanCleaningSpares();
            CompletableFuture<Void> write = CompletableFuture.runAsync(() -> {
                try (Statement statement = other.createStatement()) {
                    statement.executeUpdate("update person set age = age + 1 where id = 1");
                } catch (SQLException e) {
                    throw new AssertionError(e);
                }
            });
            await().until(() -> ask("select 1 from information_schema.processlist where state = 'User sleep'") != null);

            log.purgeExpired(agent, 1_000);
            assertThat(write).as("the writer has not given up").isNotDone();
            log.commit(agent, List.of(id(transaction)));

            write.join();
        }
        assertThat(ask("select age from person where id = 1")).isEqualTo("12");
    }

    private Connection patient() throws SQLException {
        Connection connection = connect();
        try (Statement statement = connection.createStatement()) {
            statement.execute("set innodb_lock_wait_timeout = 30");
        }
        return connection;
    }

    private void tellOfMoreBranchesThanCleaningSpares() throws SQLException {
        try (Connection connection = connect()) {
            for (int i = 0; i < 210; i++) {
                log.commit(connection, List.of(id(voted(orders, "update person set age = age + 1 where id = 2"))));
            }
        }
    }

    @Test
    void waitingWriterFailsAsSoonAsUndoNeedsItsRowLock() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        try (Connection other = connect()) {
            CompletableFuture<SQLException> refusal = CompletableFuture.supplyAsync(() -> {
                try (Statement statement = other.createStatement()) {
                    statement.executeUpdate("update person set age = age + 1 where id = 1");
                    return null;
                } catch (SQLException e) {
                    return e;
                }
            });
            await().until(() -> ask("select 1 from information_schema.processlist where state = 'User sleep'") != null);

            assertUndone(transaction, before);

            assertThat(refusal.join().getMessage()).contains("being undone");
        }
    }

    /** A gap lock stops the undo between drawing the number of its notification and inserting it. */
    @Test
    void writerDetectsUndoWhoseNotificationCommitsOutOfOrder() throws Exception {
        String before = all("person", "pet");
        commit(voted(orders, "update account set balance = 1 where id = 1"));
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        long drawn = Long.parseLong(ask("select max(number) + 1 from nemcon_news"));
        try (Connection gap = connect();
                Connection writer = patient()) {
            writer.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            gap.setAutoCommit(false);
            ask(gap, "select 1 from nemcon_news where number = " + drawn + " for update");
            Future<UndoState> undo = inBackground(() -> undo(transaction));
            await().until(() ->
                    ask("select 1 from information_schema.processlist where info like 'INSERT INTO nemcon_news%'")
                            != null);
            execute( // as the end of another branch does
                    ServerKind.isMySql(gap)
                            ? "insert into nemcon_told values ((" + drawn + " << 24) + 1)"
                            : "do setval(nemcon_told, " + drawn + ")");
            Future<String> refusal = inBackground(() -> refused(writer, "update person set age = 12 where id = 1"));
            await().until(() -> ask("select 1 from information_schema.processlist where state = 'User sleep'") != null);

            gap.rollback();

            assertThat(undo.get()).isEqualTo(UndoState.UNDONE);
            assertThat(refusal.get()).contains("being undone");
        }
        assertThat(all("person", "pet")).isEqualTo(before);
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    @Test
    void undoBlockedByRowLockNamesPossibleHolders() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        try (Connection other = connect()) {
            other.setAutoCommit(false);
            ask(other, "select age from person where id = 1 for update");

            assertThatThrownBy(() -> undo(transaction))
                    .hasMessageContaining("holds a row that is needed, one of: connection "
                            + other.unwrap(org.mariadb.jdbc.Connection.class).getThreadId());

            other.rollback();
        }
        assertUndone(transaction, before);
    }

    // ---- keys

    @Test
    void uniqueKeyFreedByUndecidedBranchStaysReservedUnderItsCollation() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = voted(
                orders,
                "delete from person where id = 3",
                "update person set mail = 'é' where id = 1",
                "update person set mail = 'other' where id = 1");

        assertRefused("insert into person values (3, 'new', 1)");
        assertRefused("insert into person values (5, 'E3', 1)");
        assertRefused("insert into person values (5, 'e3 ', 1)");
        assertRefused("insert into person values (5, 'E', 1)");
        assertRefused("update person set mail = 'e1' where id = 2");
        assertRefused("update person set id = 3 where id = 4");
        execute("insert into person values (6, null, 1), (7, null, 1)", "delete from person where id in (6, 7)");

        assertUndone(transaction, before);
        assertThatThrownBy(() -> execute("insert into person values (3, 'new', 1)"))
                .hasMessageContaining("Duplicate");
    }

    @Test
    void aKeyIsFreeOnceTheBranchIsCommitted() throws Exception {
        Transaction transaction = voted(orders, "delete from person where id = 3");
        commit(transaction);

        execute("insert into person values (3, 'e3', 1)");
        try (Connection connection = connect()) {
            assertThat(log.purgeExpired(connection, 100)).isPositive();
            assertThat(log.purgeExpired(connection, 100)).isZero();
            assertThat(log.backlog(connection).awaitingCleanup()).isZero();
        }
    }

    // ---- foreign keys

    @Test
    void childRowCannotReferenceUndecidedParentKey() throws Exception {
        String before = all("person", "pet");
        Transaction transaction =
                voted(orders, "insert into person values (8, 'e8', 1)", "update person set id = 9 where id = 4");

        assertRefused("insert into pet values (3, 8)");
        assertRefused("update pet set owner = 9 where id = 1");
        execute("insert into pet values (3, 3)", "delete from pet where id = 3");

        assertUndone(transaction, before);
    }

    @Test
    void parentRowCannotBeRemovedWhileUndoMayRestoreItsChild() throws Exception {
        String before = all("person", "pet");
        Transaction first = voted(orders, "delete from pet where id = 1", "update pet set owner = 3 where id = 2");
        execute("insert into pet values (7, 1)");
        Transaction second = voted(orders, "delete from pet where id = 7");

        assertRefused("delete from person where id = 1");
        assertRefused("update person set id = 20 where id = 2");
        commit(second);
        assertRefused("delete from person where id = 1");

        assertUndone(first, before);
    }

    // ---- who says what of itself

    @Test
    void sessionCannotImpersonateAnotherSessionsBranch() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        String number = ask("select abs(nemcon_tx) from person where id = 1");

        assertRefused("call nemcon_join()", "set @nemcon_of = " + number, "update person set age = 12 where id = 1");
        assertRefused("update person set nemcon_tx = null where id = 1");
        try (Connection other = connect();
                Statement statement = other.createStatement()) {
            statement.execute("set @nemcon_capture = 1, @nemcon_tx = " + number);
            assertThatThrownBy(() -> statement.execute("update person set age = 12 where id = 1"))
                    .isInstanceOf(SQLException.class);
            statement.execute("update person set age = age where id = 2"); // as anybody else
            assertThatThrownBy(() -> statement.execute("call nemcon_vote('a', 'b', false)"))
                    .hasMessageContaining("was not captured");
        }
        assertUndone(transaction, before);
    }

    @Test
    void branchConnectionReusedOutsideTransactionCapturesNoChanges() throws Exception {
        commit(voted(orders, "update person set age = 11 where id = 1"));

        execute(orders, "update person set age = 12 where id = 1");
        try (Connection alone = orders.getConnection()) {
            alone.setAutoCommit(false);
            try (Statement statement = alone.createStatement()) {
                statement.executeUpdate("update person set age = 13 where id = 1");
            }
            alone.commit();
        }

        assertThat(ask("select nemcon_tx from person where id = 1")).isNull();
        commit(voted(orders, "update person set age = 14 where id = 1"));
        execute("update person set age = 15 where id = 1");
    }

    @Test
    void prepareAfterUndoVotesNo() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = transactions.begin();
        execute(orders, "update person set age = 11 where id = 1");
        assertThat(undo(transaction)).isEqualTo(UndoState.UNDONE);

        var answer = endWorkAndGetBranch(transaction).prepare();
        transaction.branch("orders").release();

        assertThat(answer.vote()).hasToString("NO");
        assertThat(answer.why()).contains("undone before it voted");
        assertThat(all("person", "pet")).isEqualTo(before);
        commit(voted(orders, "update person set age = 14 where id = 1"));
    }

    @Test
    void workCommittedInsideStoredProcedureIsUndoneAndBranchVotesNo() throws Exception {
        execute("drop procedure if exists hidden", "create procedure hidden () begin commit; end");
        String before = all("person", "pet");
        Transaction transaction = transactions.begin();
        execute(orders, "update person set age = 11 where id = 1");
        execute(orders, "call hidden()");
        execute(orders, "update person set age = 12 where id = 2");

        var answer = endWorkAndGetBranch(transaction).prepare();
        transaction.branch("orders").release();

        assertThat(answer.vote()).hasToString("NO");
        assertThat(answer.why()).contains("committed or rolled back");
        assertThat(all("person", "pet")).isEqualTo(before);
        commit(voted(orders, "update person set age = 14 where id = 1"));
    }

    @Test
    void connectionThatLostSessionVariablesVotesNoAndNextBranchWorks() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = transactions.begin();
        execute(orders, "set @nemcon_capture = null");
        execute(orders, "update person set age = 11 where id = 1");

        assertThat(endWorkAndGetBranch(transaction).prepare().vote()).hasToString("NO");
        transaction.branch("orders").release();

        assertUndone(voted(orders, "update person set age = 12 where id = 1"), before);
    }

    /** Ends a branch's session as the death of its application would, and returns the branches that an agent finds. */
    private List<BranchId> abandon(Transaction transaction) throws SQLException {
        try (Connection own = orders.getConnection()) {
            own.abort(Runnable::run);
        }
        endWorkAndGetBranch(transaction);
        try (Connection agent = connect()) {
            return log.listUndecided(agent).stream().map(Listed::branch).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "start transaction", "set autocommit = 1", "drop table if exists nothing"})
    void workThatARoutineCommitsIsGuardedAndUndoneIfTheApplicationDies(String commits) throws Exception {
        execute(
                "drop procedure if exists hidden",
                "create procedure hidden () begin " + commits + "; delete from pet where id = 2; commit; end");
        String before = all("person", "pet");
        Transaction transaction = transactions.begin();
        execute(orders, "update person set age = 11 where id = 1");
        try (Connection connection = orders.getConnection()) {
            Savepoint savepoint = connection.setSavepoint();
            execute(orders, "prepare s from 'do 1'");
            execute(orders, "execute s");
            connection.rollback(savepoint);
        }
        execute(orders, "call hidden()");

        assertThat(abandon(transaction)).containsExactly(id(transaction));

        assertRefused("update person set age = 12 where id = 1");
        assertUndone(transaction, before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert into pet values (9, 1)", "update pet set owner = 3", "delete from pet"})
    void aRoutineCannotWriteAfterItsRollbackOrAfterTheUndo(String write) throws Exception {
        execute(
                "drop procedure if exists hidden",
                "create procedure hidden (again boolean) begin if again then rollback; " + write
                        + "; end if; commit; end");
        String before = all("person", "pet");
        transactions.begin();
        assertThatThrownBy(() -> execute(orders, "call hidden(true)")).hasMessageContaining("cannot write any more");
        transactions.rollback();

        Transaction transaction = transactions.begin();
        execute(orders, "update person set age = 11 where id = 1");
        execute(orders, "call hidden(false)");
        assertUndone(transaction, before);
        assertThatThrownBy(() -> execute(orders, write)).hasMessageContaining("cannot write any more");
        transactions.rollback();

        commit(voted(orders, write));
    }

    @Test
    void branchThatCallsRoutineSeesOwnChangesAndCommitsNormally() throws Exception {
        execute(
                "drop procedure if exists older",
                "create procedure older () update person set age = age + 1 where id = 1");
        String age = "select age from nemcon_settled_person where id = 1";
        transactions.begin();
        execute(orders, "call older()");
        assertThat(query(orders, age)).isEqualTo("11");
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);

        Transaction transaction = voted(orders, "call older()", "call older()");

        assertThat(ask(age)).isEqualTo("11");
        assertRefused("update person set age = 0 where id = 1");
        commit(transaction);
        assertThat(ask(age)).isEqualTo("13");
    }

    @Test
    void undoFailsWithoutChangesIfRowImagesWereDeleted() throws Exception {
        Transaction transaction = voted(
                orders, "update person set age = 11 where id = 1", "update person set age = 12 where id in (2, 3)");
        execute("delete from nemcon_image_person where new_age = 11");

        assertThatThrownBy(() -> undo(transaction))
                .isInstanceOf(ChangedRowException.class)
                .hasMessageContaining("1 of 3 images are gone");

        assertThat(ask("select group_concat(age order by id) from person")).isEqualTo("11,12,12,40");
        try (Connection connection = connect()) {
            assertThat(log.undoSkippingConflicts(connection, id(transaction)))
                    .singleElement()
                    .asString()
                    .contains("1 of 3");
        }
        assertThat(ask("select group_concat(age order by id) from person")).isEqualTo("11,20,30,40");
    }

    @Test
    void connectionInitializedForBranchesCanAlsoRunUndo() throws Exception {
        String before = all("person", "pet");
        Transaction transaction = voted(orders, "update person set age = 11 where id = 1");
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("call nemcon_join()");

            assertThat(log.undo(connection, id(transaction))).isEqualTo(UndoState.UNDONE);
        }
        assertThat(all("person", "pet")).isEqualTo(before);
    }

    // ---- reads

    @Test
    void settledViewHidesUndecidedChanges() throws Exception {
        String settled =
                "select group_concat(id, ' ', ifnull(mail, '-'), ' ', age order by id) from nemcon_settled_person";
        String before = ask(settled);
        Transaction transaction = voted(
                orders,
                "update person set age = 11 where id = 1",
                "update person set age = 12 where id = 1",
                "delete from person where id = 3",
                "insert into person values (3, 'again', 1), (30, 'new', 1)",
                "update person set id = 40 where id = 4");

        assertThat(ask(settled)).isEqualTo(before);
        commit(transaction);
        assertThat(ask(settled)).isEqualTo("1 e1 12,2 e2 20,3 again 1,30 new 1,40 - 40");
    }
}
