package io.nemcon.xa.timeouts;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.handle.CoordinatedSetting.Need;
import io.nemcon.xa.handle.KeptTimeouts;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.timeouts.SessionTimeouts.Timeouts;
import io.nemcon.xa.timeouts.TimeoutDialect.Reach;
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
 * statement for them. They also stay for the application's statements in auto-commit mode, except for a limit on the
 * time of a statement. A connection that serves such statements gets that limit only for a coordinated transaction, or
 * else it would have to be set and reset in turns.
 *
 * <p>A pool that Nemcon borrows from has users that it does not see, so it keeps only the keepalive probes, which
 * end no healthy client. A coordinated transaction gets the others too, for as long as it has the connection.
 */
public final class ServerTimeouts {

    /** The shortest keepalive interval of HikariCP. */
    private static final long KEEPALIVE_MS = TimeUnit.SECONDS.toMillis(30);

    /** The shortest timeout that an idle connection survives if its pool keeps it alive. */
    private static final int IDLE_LIMIT_MIN_SECONDS = 40;

    /** Null if nothing is set. */
    private final @Nullable TimeoutDialect dialect;

    private final boolean ownPool;
    private final boolean alwaysAll;
    private final int answerTimeoutMs;

    private ServerTimeouts(@Nullable TimeoutDialect dialect, AdapterSettings settings, boolean ownPool) {
        this.dialect = dialect;
        this.ownPool = ownPool;
        this.alwaysAll = TimeoutPolicy.of(settings) == TimeoutPolicy.ALL;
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
        SessionTimeouts.remove(connection); // Another data source may have used it.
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
        if (alwaysAll && !ownPool) {
            borrowed.beforeGivingBack(SessionTimeouts::remove);
        }
    }

    private void set(TimeoutDialect server, Connection pooled, int wantedSeconds) throws SQLException {
        SessionTimeouts session = SessionTimeouts.of(pooled);
        session.idleWatch().stop();
        if (wantedSeconds == TimeoutPolicy.UNLIMITED) {
            session.reset(pooled);
            return;
        }
        int limitSeconds = ownPool && server.closesIdleConnections()
                ? Math.max(wantedSeconds, IDLE_LIMIT_MIN_SECONDS)
                : wantedSeconds;
        set(server, pooled, limitSeconds, reachAtBegin(server, session));
    }

    private Reach reachAtBegin(TimeoutDialect server, SessionTimeouts session) {
        if (!ownPool && !alwaysAll) {
            return Reach.UNREACHABLE_CLIENTS;
        }
        return server.limitsStatements() && (alwaysAll || !session.servesStatementsAlone())
                ? Reach.STATEMENTS
                : Reach.IDLE_TRANSACTIONS;
    }

    private void set(TimeoutDialect server, Connection pooled, int limitSeconds, Reach reach) throws SQLException {
        SessionTimeouts session = SessionTimeouts.of(pooled);
        Timeouts now = session.applied();
        if (now != null && now.limitSeconds() == limitSeconds && now.reach() == reach) {
            return;
        }
        Statements statements = server.statements(pooled, limitSeconds, reach);
        if (statements != null) {
            session.set(pooled, new Timeouts(limitSeconds, reach, statements, answerTimeoutMs));
        }
    }

    /** Returns what a transaction may come to need beyond {@link #set}; null if there is nothing. */
    public @Nullable CoordinatedSetting forCoordination(BorrowedConnection borrowed, LongSupplier millisLeft)
            throws SQLException {
        TimeoutDialect server = dialect;
        if (server == null) {
            return null;
        }
        Need need = needOf(server, SessionTimeouts.of(borrowed.connection()));
        if (server instanceof TimeoutDialect.OfTransaction local) {
            return new CoordinatedSetting(new BranchTimeouts(local, borrowed, millisLeft), need);
        }
        return need == Need.NONE
                ? null
                : new CoordinatedSetting(() -> setUntilGivenBack(server, borrowed, millisLeft.getAsLong()), need);
    }

    private Need needOf(TimeoutDialect server, SessionTimeouts session) {
        if (alwaysAll) {
            return Need.NONE;
        }
        if (!ownPool) {
            return Need.COORDINATION;
        }
        return server.limitsStatements() && session.servesStatementsAlone()
                ? Need.COORDINATION_OR_DRIVER_ACCESS
                : Need.NONE;
    }

    private void setUntilGivenBack(TimeoutDialect server, BorrowedConnection borrowed, long millisLeft)
            throws SQLException {
        int limitSeconds = TimeoutPolicy.limitSeconds(millisLeft);
        if (limitSeconds != TimeoutPolicy.UNLIMITED) {
            borrowed.beforeGivingBack(SessionTimeouts::remove);
            set(server, borrowed.connection(), limitSeconds, Reach.IDLE_TRANSACTIONS);
        }
    }

    /** Restores the session's own settings, for work outside of transactions that is not watched. */
    public void remove(Connection pooled) throws SQLException {
        if (SessionTimeouts.of(pooled).limitsTransactions()) {
            SessionTimeouts.remove(pooled);
        }
    }

    /**
     * Keeps those timeouts that ordinary statements outside of transactions do not notice. All of them are removed before
     * the application works with the driver itself, because one of them would end a COPY whose reader pauses.
     */
    public KeptTimeouts keepForStatementsAlone(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        SessionTimeouts session = SessionTimeouts.of(physical);
        session.setServesStatementsAlone(true);
        TimeoutDialect server = dialect;
        Timeouts now = session.applied();
        if (server != null && now != null && ownPool) {
            if (now.reach() == Reach.STATEMENTS) {
                set(server, pooled, now.limitSeconds(), Reach.IDLE_TRANSACTIONS);
            }
            if (server.closesIdleConnections()) {
                return session.idleWatch().start(pooled);
            }
        }
        return () -> SessionTimeouts.remove(physical);
    }

    /** Returns a sentence with its remedy if a lost client keeps its row locks for long; empty otherwise. */
    public String limits() {
        return dialect == null ? "" : dialect.gap().orElse("");
    }
}
