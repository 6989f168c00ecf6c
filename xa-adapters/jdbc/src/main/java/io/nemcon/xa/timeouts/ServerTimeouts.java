package io.nemcon.xa.timeouts;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.timeouts.TimeoutDialect.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Has the server end the transactions of a data source whose machine has vanished or whose process is frozen. Nobody
 * else can: an application without a session may be healthy, and nothing in the database says reliably whose connection
 * holds a row. Prepared branches survive the end of their connection. Thread-safe.
 *
 * <p>The timeouts stay on a pooled connection between transactions, so a transaction like the one before it sends no
 * statement for them. Those that end a silent client are reset before the application uses the connection outside of a
 * transaction. A pool that Nemcon borrows from has users that it does not see, so it keeps only those that end
 * unreachable clients. A coordinated transaction gets the others too, for as long as it has the connection.
 */
public final class ServerTimeouts {

    /** The shortest keepalive interval of HikariCP. */
    private static final long KEEPALIVE_MS = TimeUnit.SECONDS.toMillis(30);

    /** The shortest timeout that an idle connection survives if its pool keeps it alive. */
    private static final int IDLE_LIMIT_MIN_SECONDS = 40;

    /** Null if nothing is set. */
    private final @Nullable TimeoutDialect dialect;

    private final boolean ownPool;
    private final boolean evenIfReachable;
    private final int answerTimeoutMs;

    private ServerTimeouts(@Nullable TimeoutDialect dialect, AdapterSettings settings, boolean ownPool) {
        this.dialect = dialect;
        this.ownPool = ownPool;
        this.evenIfReachable = ownPool || TimeoutPolicy.of(settings) == TimeoutPolicy.ALL;
        this.answerTimeoutMs = (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE);
    }

    /**
     * @param pooled a connection without a transaction, which shows what kind of server this is
     * @param byAdapter see {@link TimeoutDialect.Provider#timeoutDialect}
     * @param ownPool what {@link #prepareOwnPool} has returned; false for other pools
     */
    public static ServerTimeouts of(AdapterSettings settings, Connection pooled, boolean byAdapter, boolean ownPool)
            throws SQLException {
        boolean wanted = TimeoutPolicy.of(settings) != TimeoutPolicy.NONE;
        return new ServerTimeouts(wanted ? dialectOf(pooled, byAdapter) : null, settings, ownPool);
    }

    private static @Nullable TimeoutDialect dialectOf(Connection connection, boolean byAdapter) throws SQLException {
        if (!(LocalDialect.of(connection) instanceof TimeoutDialect.Provider provider)) {
            return null;
        }
        SessionTimeouts.reset(connection); // Another data source may have used it.
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        TimeoutDialect dialect = provider.timeoutDialect(connection, byAdapter);
        connection.setAutoCommit(autoCommit);
        return dialect;
    }

    /** Returns the doctor's finding; empty for a kind of server whose timeouts Nemcon does not know. */
    public static Optional<Finding> check(Connection connection, boolean byAdapter) throws SQLException {
        return Optional.ofNullable(dialectOf(connection, byAdapter)).map(TimeoutDialect::describe);
    }

    /**
     * Makes a pool that Nemcon is about to open use its idle connections so often that no timeout closes them.
     *
     * @return whether the timeouts may stay on the pool's connections
     */
    public static boolean prepareOwnPool(
            HikariConfig pool, @Nullable DatabaseAdapter adapter, AdapterSettings settings) {
        if (!(adapter instanceof TimeoutDialect.Provider provider)
                || TimeoutPolicy.of(settings) == TimeoutPolicy.NONE) {
            return false;
        }
        if (provider.needsKeepalive()) {
            pool.setKeepaliveTime(KEEPALIVE_MS);
        }
        return true;
    }

    /** Sets the timeouts for a transaction with this much time left. Discards the connection if that fails. */
    public void set(BorrowedConnection borrowed, long millisLeft) throws SQLException {
        if (dialect == null) {
            return;
        }
        try {
            set(dialect, borrowed.connection(), TimeoutPolicy.limitSeconds(millisLeft));
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
        if (evenIfReachable && !ownPool) {
            borrowed.beforeGivingBack(SessionTimeouts::reset);
        }
    }

    private void set(TimeoutDialect server, Connection pooled, int wantedSeconds) throws SQLException {
        if (wantedSeconds == TimeoutPolicy.UNLIMITED) {
            SessionTimeouts.reset(pooled);
            return;
        }
        int limitSeconds = ownPool && server.closesIdleConnections()
                ? Math.max(wantedSeconds, IDLE_LIMIT_MIN_SECONDS)
                : wantedSeconds;
        if (SessionTimeouts.areSet(pooled, limitSeconds, evenIfReachable)) {
            return;
        }
        Statements statements = server.statements(pooled, limitSeconds, evenIfReachable);
        if (statements != null) {
            SessionTimeouts.set(pooled, statements, limitSeconds, evenIfReachable, answerTimeoutMs);
        }
    }

    /** Returns what a coordinated transaction needs beyond {@link #set}; null if there is nothing. */
    public @Nullable CoordinatedSetting forCoordination(BorrowedConnection borrowed, LongSupplier millisLeft) {
        TimeoutDialect server = dialect;
        return server == null || evenIfReachable
                ? null
                : new CoordinatedSetting(() -> setInTransaction(server, borrowed, millisLeft.getAsLong()));
    }

    private void setInTransaction(TimeoutDialect server, BorrowedConnection borrowed, long millisLeft)
            throws SQLException {
        Connection pooled = borrowed.connection();
        int limitSeconds = TimeoutPolicy.limitSeconds(millisLeft);
        if (limitSeconds == TimeoutPolicy.UNLIMITED) {
            return;
        }
        if (server instanceof TimeoutDialect.OfTransaction local) {
            local.setForTransaction(DriverConnections.unwrapFully(pooled), millisLeft);
            return;
        }
        Statements statements = server.statements(pooled, limitSeconds, true);
        if (statements != null) {
            borrowed.beforeGivingBack(SessionTimeouts::reset);
            SessionTimeouts.set(pooled, statements, limitSeconds, true, answerTimeoutMs);
        }
    }

    /** Restores those of the session's own settings that ordinary statements outside of transactions could notice. */
    public void beforeUseAlone(Connection pooled) throws SQLException {
        if (SessionTimeouts.endSilentClient(pooled)) {
            SessionTimeouts.reset(pooled);
        }
    }

    /**
     * Restores all of them, before the application works with the driver itself. The timeouts for unreachable clients
     * would also end a COPY whose reader pauses.
     */
    public void beforeUnseenWork(Connection pooled) throws SQLException {
        SessionTimeouts.reset(pooled);
    }

    /** Returns a sentence with its remedy if a lost client keeps its row locks for long; empty otherwise. */
    public String limits() {
        return dialect == null ? "" : dialect.gap().orElse("");
    }
}
