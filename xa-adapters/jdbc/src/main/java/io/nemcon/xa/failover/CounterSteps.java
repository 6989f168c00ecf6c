package io.nemcon.xa.failover;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.xa.internal.RiskCause;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes the steps of a data source's commit counter, over connections of its pool. So each runs on a server that is
 * admitted, and a server that has changed under an idle application is checked. Used by one thread at a time.
 */
public final class CounterSteps implements CountedDatabase {

    /** How long the database's refusal is remembered. After that, a privilege that was granted meanwhile is noticed. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A step also fails if its table or that of the markers is just being created or dropped. */
    private static final int FAILED_FIRST_STEPS_MAX = 2;

    /** The data source. */
    public interface Pool {
        /** Returns a connection to an admitted server, in auto-commit mode. */
        Connection borrow() throws SQLException;

        /** Removes a connection whose state is unknown. */
        void evict(Connection borrowed);

        /** Has the coordinator check the database before its next use. */
        void checkAgain();
    }

    final CommitWatch watch;

    private final AdapterSettings settings;
    private final CounterTable table;
    private final Pool pool;
    private final RiskCause unnoticedRestore;

    private long refusedUntilNanos = System.nanoTime();
    private int failedFirstSteps;

    public CounterSteps(AdapterSettings settings, CommitWatch watch, Pool pool) {
        this.settings = settings;
        this.watch = watch;
        this.table = watch.table;
        this.pool = pool;
        this.unnoticedRestore = new RiskCause(settings, RiskKind.UNNOTICED_RESTORE);
    }

    @Override
    public void start(Runnable listener) {
        watch.start(listener);
    }

    @Override
    public boolean hasUncountedCommits() {
        return watch.commits.hasUncounted();
    }

    @Override
    public void forgetCommits() {
        watch.forget();
    }

    @Override
    public @Nullable Step step(SessionId session, long writer, long steps, boolean first, Predicate<CounterRows> guard)
            throws SQLException {
        try (Connection connection = pool.borrow()) {
            try {
                if (first && !mayWrite(connection)) {
                    verifyAndGiveUp(connection);
                    return null;
                }
                return stepOver(connection, new Counter(session, 0, 0, 0, writer, steps), first, guard);
            } catch (SQLException e) {
                return onFailure(connection, e, first);
            }
        }
    }

    private boolean mayWrite(Connection connection) throws SQLException {
        if (System.nanoTime() - refusedUntilNanos < 0) {
            return false;
        }
        Optional<String> obstacle = table.obstacle(connection);
        if (obstacle.isPresent()) {
            noteRefusal(obstacle.get());
            return false;
        }
        if (table.mayLag(connection)) {
            throw new SQLException("the server has become read-only", "25006");
        }
        table.createIfMissing(connection);
        return true;
    }

    /** Commits that can't be counted are at least looked for once. */
    private void verifyAndGiveUp(Connection connection) throws SQLException {
        long through = watch.commits.recorded();
        if (watch.isIntact(connection)) {
            watch.commits.markCounted(through);
        } else {
            pool.checkAgain();
        }
    }

    private @Nullable Step stepOver(Connection connection, Counter wanted, boolean first, Predicate<CounterRows> guard)
            throws SQLException {
        RecentCommits.Snapshot uncounted = watch.commits.snapshot();
        String server = watch.server();
        Step step = table.step(connection, server, wanted, first, rows -> {
            if (!guard.test(rows)) {
                pool.checkAgain();
                return false;
            }
            return rows.database() != 0 && hasMarkers(connection, uncounted);
        });
        if (step == null) {
            checkAgainUnlessIntact(connection);
            return null;
        }
        failedFirstSteps = 0;
        unnoticedRestore.withdraw();
        watch.onStep(step.counter());
        watch.commits.markCounted(uncounted.through());
        CommitMarkers markers = watch.markers;
        return markers != null && uncounted.complete() && !uncounted.withRows().isEmpty()
                ? new Step(
                        step.counter(),
                        step.durable(),
                        other -> mayBeFailover(server, other, first) && uncounted.isIn(other, markers))
                : step;
    }

    /**
     * A step that its own server lacks was undone by a dump, which may have left the markers as they were. If the server
     * does not tell which one it is, only the writer's previous step shows that it is no older dump.
     */
    private static boolean mayBeFailover(String serverOfStep, Connection other, boolean first) throws SQLException {
        return serverOfStep.isEmpty() ? !first : !serverOfStep.equals(PrimaryServer.of(other));
    }

    private boolean hasMarkers(Connection connection, RecentCommits.Snapshot uncounted) throws SQLException {
        for (RecentCommits.Commit commit : uncounted.withRows()) {
            // The row of a commit that a later one has replaced may be removed by now.
            if (!Objects.requireNonNull(watch.markers).contains(connection, commit.branch) && !commit.isDropped()) {
                return false;
            }
        }
        return true;
    }

    /** This also drops the commits whose markers are gone for a harmless reason, so that the next step succeeds. */
    private void checkAgainUnlessIntact(Connection connection) throws SQLException {
        if (!watch.isIntact(connection)) {
            pool.checkAgain();
        }
    }

    /** After a refusal the next step is a first one, which finds out whether the table is there and may be written. */
    private @Nullable Step onFailure(Connection connection, SQLException error, boolean first) throws SQLException {
        try {
            if (CounterTable.isNoAnswer(connection, error) || table.mayLag(connection)) {
                throw error;
            }
            checkAgainUnlessIntact(connection);
            if (first && ++failedFirstSteps >= FAILED_FIRST_STEPS_MAX) {
                noteRefusal(
                        JdbcPasswords.masked(String.valueOf(error.getMessage())).replace('\n', ' '));
            }
            return null;
        } catch (SQLException e) {
            pool.evict(connection);
            throw e;
        }
    }

    private void noteRefusal(String why) {
        refusedUntilNanos = System.nanoTime() + REFUSED_NANOS;
        unnoticedRestore.report(table.describeRefusal(why) + ". An administrator has to run "
                + table.createAndGrantSql(settings.userInWords()));
    }

    @Override
    public void delete(List<Long> writers) throws SQLException {
        try (Connection connection = pool.borrow()) {
            table.delete(connection, writers);
        }
    }
}
