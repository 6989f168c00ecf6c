package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether completion reports are delegated to the recovery agent. While an agent keeps a redo log, it reports
 * committed branches to the coordinator as finished, in place of the application, after it has copied their changes.
 * The answer is cached for a second. Thread-safe.
 */
public final class LeftReports {

    private static final Logger LOG = LoggerFactory.getLogger(LeftReports.class);

    private static final long REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final @Nullable RedoDialect dialect;
    private volatile boolean agentReportsCompletion;
    private volatile boolean neverHadRedoLog;
    private volatile long lastRefreshNanos = System.nanoTime() - REFRESH_INTERVAL_NANOS;

    public LeftReports(String url) {
        this.dialect = RedoDialect.of(url);
    }

    /**
     * Whether the recovery agent, and not the application, has to report committed branches as finished.
     *
     * @param connection a borrowed connection in auto-commit mode, without a transaction; used at most once a second
     */
    public boolean isCompletionReportedByAgent(Connection connection) {
        long nowNanos = System.nanoTime();
        if (dialect != null && nowNanos - lastRefreshNanos >= REFRESH_INTERVAL_NANOS) {
            lastRefreshNanos = nowNanos;
            agentReportsCompletion = isRedoShippingActive(connection, dialect);
            neverHadRedoLog = !agentReportsCompletion && queryNeverHadRedoLog(connection, dialect);
        }
        return agentReportsCompletion;
    }

    /** Returns the last result of {@link #isCompletionReportedByAgent}, without a query. */
    public boolean wasCompletionReportedByAgent() {
        return agentReportsCompletion;
    }

    /**
     * Whether no agent had ever kept a redo log for this database, as of the last {@link #isCompletionReportedByAgent}.
     * Returns false if that is unknown. Sends no query.
     */
    public boolean hasNeverHadRedoLog() {
        return neverHadRedoLog;
    }

    private static boolean queryNeverHadRedoLog(Connection connection, RedoDialect dialect) {
        try {
            return Queries.finds(
                    connection, "select 1 from " + dialect.undoLogTableName("redo") + " where shipping_until = 0");
        } catch (SQLException unknown) {
            LOG.debug("could not determine whether this database has ever had a redo log", unknown);
            return false;
        }
    }

    private static boolean isRedoShippingActive(Connection connection, RedoDialect dialect) {
        try {
            return Queries.finds(
                    connection,
                    "select 1 from " + dialect.undoLogTableName("redo") + " where shipping_until > "
                            + dialect.nowMsSql());
        } catch (SQLException unknown) {
            LOG.debug("could not determine whether an agent is writing a redo log for this database", unknown);
            return false;
        }
    }

    /**
     * Whether a committed branch does not count as finished yet, because an agent still has to copy its changes to the
     * redo log.
     *
     * @param connection a borrowed connection in auto-commit mode, without a transaction
     */
    public boolean isAwaitingRedoCopy(Connection connection, BranchId branch) {
        if (dialect == null || Trials.isTrial(branch) || !isRedoShippingActive(connection, dialect)) {
            return false;
        }
        try {
            return !Queries.finds(
                    connection,
                    dialect.selectShippedBranchSql(
                            dialect.binaryLiteral(branch.gtrid().toBytes()), dialect.binaryLiteral(branch.bqual())));
        } catch (SQLException noRight) {
            LOG.debug("could not determine whether the changes of {} were copied to the redo log", branch, noRight);
            // The branch counts as not yet copied while the shipping lease lasts. If the agent has died, the lease
            // expires within seconds.
            return true;
        }
    }

    /**
     * Waits until the agent has copied the branch's changes to the redo log. An interrupt does not end the wait, and
     * the flag stays set.
     *
     * @param connection a borrowed connection in auto-commit mode, without a transaction
     * @return whether the branch counts as finished
     */
    public boolean awaitRedoCopy(Connection connection, BranchId branch, Duration timeout) {
        long untilNanos = System.nanoTime() + timeout.toNanos();
        while (isAwaitingRedoCopy(connection, branch)) {
            if (System.nanoTime() - untilNanos >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        return true;
    }
}
