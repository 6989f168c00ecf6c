package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.mockito.Mockito.mock;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A transaction ends while another thread reads rows that the database computes one by one. */
class RowsOfOtherThreadsTest {

    private final SQLException deadlock = new SQLException("deadlock", "40001");

    private final CountDownLatch computing = new CountDownLatch(1);
    private final CountDownLatch computed = new CountDownLatch(1);
    private final List<SQLException> told = new ArrayList<>();
    private boolean deadlocked;
    private WorkGate gate;
    private ResultSet rows;

    /** A call of the driver, by its name. */
    private interface Driver {
        Object call(String method) throws Exception;
    }

    private static <T> T stub(Class<T> type, Driver driver) {
        return mock(type, call -> driver.call(call.getMethod().getName()));
    }

    private Object row(String method) throws Exception {
        if (method.equals("getStatement")) {
            return stub(Statement.class, this::statement);
        }
        computing.countDown();
        computed.await();
        if (deadlocked) {
            throw deadlock;
        }
        return true;
    }

    private Object statement(String method) {
        if (method.equals("cancel")) {
            computed.countDown();
            return null;
        }
        return stub(ResultSet.class, this::row);
    }

    @BeforeEach
    void openRows() throws SQLException {
        Connection connection = stub(Connection.class, method -> stub(Statement.class, this::statement));
        BranchId id = new BranchId(new Gtrid(new GroupId(1), 1, new SessionId(2), 3), 4, 0);
        gate = new WorkGate(id, connection, context(), listener());
        rows = gate.newHandle().createStatement().executeQuery("select slow from item");
    }

    private static BranchContext context() {
        return new BranchContext() {
            @Override
            public long millisLeft() {
                return 1_000;
            }

            @Override
            public void requireActive() {}

            @Override
            public void setRollbackOnly(String why, Throwable cause) {}
        };
    }

    private WorkListener listener() {
        return new WorkListener() {
            @Override
            public void worked(boolean onlyRead) {}

            @Override
            public void failed(SQLException error) {
                told.add(error);
            }
        };
    }

    @Test
    void aStatementThatEndsWhileItIsCancelledDoesNotFailTheRollback() throws Exception {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Statement closedMeanwhile = stub(Statement.class, method -> {
            computed.countDown();
            ended.get();
            throw new NullPointerException("as Connector/J throws for a closed statement");
        });
        new Thread(() -> ended.completeAsync(() -> execute(closedMeanwhile), Runnable::run)).start();
        computing.await();

        gate.running().cancel();

        assertThat(gate.running().isIdle()).isTrue();
    }

    private Void execute(Statement statement) {
        assertThatCode(() -> gate.execute(statement, SqlText.NONE, () -> assertDoesNotThrow(() -> row("execute"))))
                .doesNotThrowAnyException();
        return null;
    }

    /** Reads a row in another thread; returns while that is computed. */
    private CompletableFuture<Boolean> readInAnotherThread() throws InterruptedException {
        CompletableFuture<Boolean> reader = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        reader.complete(rows.next());
                    } catch (SQLException e) {
                        reader.completeExceptionally(e);
                    }
                })
                .start();
        computing.await();
        return reader;
    }

    @Test
    void theRowIsWaitedForAndTheNextOneIsRefused() throws Exception {
        CompletableFuture<Boolean> reader = readInAnotherThread();
        gate.running().seal();
        assertThat(gate.running().isBusy()).isTrue();

        new Thread(computed::countDown).start();

        assertThat(gate.running().isIdle()).isTrue();
        assertThat(reader.get(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(rows::next).isInstanceOf(SQLException.class).hasMessageContaining("no more work");
        assertThat(gate.running().isBusy()).isFalse();
    }

    @Test
    void aRowThatTakesLongIsARunningStatementAndCanBeCancelled() throws Exception {
        CompletableFuture<Boolean> reader = readInAnotherThread();
        gate.running().seal();
        assertThat(gate.running().isIdle()).isFalse();

        gate.running().cancel();

        assertThat(gate.running().awaitIdle(TimeUnit.MINUTES.toNanos(1))).isTrue();
        assertThat(reader.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aFailureIsToldBecauseTheDatabaseMayHaveRolledBack() {
        deadlocked = true;
        computed.countDown();

        assertThatThrownBy(rows::next).isSameAs(deadlock);

        assertThat(told).containsExactly(deadlock);
        assertThat(gate.running().isBusy()).isFalse();
    }
}
