package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.spi.Trials;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether clients leave it to the agent to report committed branches finished, because it first copies their
 * changes. Asks the database, at most once a second. Thread-safe.
 */
public final class LeftReports {

    private static final Logger LOG = LoggerFactory.getLogger(LeftReports.class);

    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final @Nullable RedoDialect dialect;
    private volatile boolean left;
    private volatile boolean neverKept;
    private volatile long askedNanos = System.nanoTime() - ASK_EVERY_NANOS;

    public LeftReports(String url) {
        this.dialect = RedoDialect.of(url);
    }

    /**
     * Whether reports are left to the agent.
     *
     * @param connection lent, in auto-commit mode and without a transaction; used at most once a second
     */
    public boolean leftToAgent(Connection connection) {
        long nowNanos = System.nanoTime();
        if (dialect != null && nowNanos - askedNanos >= ASK_EVERY_NANOS) {
            askedNanos = nowNanos;
            left = isShipping(connection, dialect);
            neverKept = !left && isNew(connection, dialect);
        }
        return left;
    }

    /** Returns the last answer of {@link #leftToAgent}. Sends no query. */
    public boolean wereLeft() {
        return left;
    }

    /**
     * Whether no agent had ever copied changes there at the last {@link #leftToAgent}; false if that is unknown. Sends
     * no query.
     */
    public boolean wereNeverLeft() {
        return neverKept;
    }

    private static boolean isNew(Connection connection, RedoDialect dialect) {
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("select 1 from " + dialect.own("redo") + " where shipping_until = 0")) {
            return row.next();
        } catch (SQLException unknown) {
            LOG.debug("could not determine whether this database has ever had a redo log", unknown);
            return false;
        }
    }

    private static boolean isShipping(Connection connection, RedoDialect dialect) {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select 1 from " + dialect.own("redo") + " where shipping_until > " + dialect.nowMs())) {
            return row.next();
        } catch (SQLException unknown) {
            LOG.debug("could not determine whether an agent is writing a redo log for this database", unknown);
            return false;
        }
    }

    /**
     * Whether a committed branch does not count as finished yet, because an agent is about to copy its changes. For
     * agents, about branches that were left to them.
     *
     * @param connection as above
     */
    public boolean isHeldBack(Connection connection, BranchId branch) {
        if (dialect == null || Trials.isTrial(branch) || !isShipping(connection, dialect)) {
            return false;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        dialect.copied(dialect.bytes(branch.gtrid().toBytes()), dialect.bytes(branch.bqual())))) {
            return !row.next();
        } catch (SQLException noRight) {
            LOG.debug("could not determine whether the changes of {} were copied to the redo log", branch, noRight);
            return true; // until the announcement ends: some seconds, if the agent died
        }
    }

    /**
     * Waits until the agent has copied the branch's changes. An interrupt does not end the wait, and stays set.
     *
     * @param connection as above
     * @return whether the branch counts as finished
     */
    public boolean awaitFinished(Connection connection, BranchId branch, Duration timeout) {
        long untilNanos = System.nanoTime() + timeout.toNanos();
        while (isHeldBack(connection, branch)) {
            if (System.nanoTime() - untilNanos >= 0) {
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return true;
    }
}
