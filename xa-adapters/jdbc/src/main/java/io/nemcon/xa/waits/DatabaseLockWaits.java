package io.nemcon.xa.waits;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lock waits of one database. It uses an unpooled connection, because the transactions of a deadlock may
 * hold all of the pool's. That connection exists only while statements wait. Thread-safe.
 */
public final class DatabaseLockWaits implements LockWaitSource, AutoCloseable {

    /** A database that may be able to show its lock waits. */
    public interface Owner {
        @Nullable
        DatabaseLockWaits lockWaits();
    }

    private final AdapterSettings settings;
    private final LockWaitDialect dialect;
    private final SharedConnection connection;

    public DatabaseLockWaits(AdapterSettings settings, Door connectionFactory, LockWaitDialect dialect) {
        this.settings = settings;
        this.dialect = dialect;
        this.connection = new SharedConnection(connectionFactory, settings.verifyTimeout());
    }

    @Override
    public ServerWaits read(List<Long> connections) throws SQLException {
        try {
            return connection.run(open -> dialect.read(open, connections));
        } catch (SQLException e) {
            throw new SQLException("resource " + settings.name() + ": " + describe(e) + remedyFor(e), e.getSQLState());
        }
    }

    private String remedyFor(SQLException error) {
        if (error instanceof InvisibleWaitsException invisible) {
            return "; " + invisible.remedy();
        }
        return ConnectionErrors.isConnectionError(error) ? "" : "; if a privilege is missing, run " + grant();
    }

    /** Returns a note for the doctor if the lock waits can't be read, or not all that occur in this mode. */
    public Optional<Finding> check(Mode mode) {
        try {
            connection.run(open -> {
                dialect.requireVisible(open);
                return true;
            });
            if (mode == Mode.UNDO && !connection.run(dialect::showsGuardWaits)) {
                return Optional.of(Finding.note(
                        "lock waits",
                        "the undo log needs an upgrade to report lock waits, so a deadlock that includes a wait for a"
                                + " guarded row ends only by a timeout",
                        "run nemcon undo install again, as the owner of the tables, and with --grant-to if the"
                                + " application has another user"));
            }
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(Finding.note(
                    "lock waits",
                    describe(e) + ", so a deadlock that spans this database ends only by a timeout",
                    e instanceof InvisibleWaitsException invisible ? invisible.remedy() : grant()));
        } finally {
            release();
        }
    }

    private String describe(SQLException e) {
        return "the server's lock waits can't be read ("
                + JdbcPasswords.masked(String.valueOf(e.getMessage()), settings.url()) + ")";
    }

    private String grant() {
        return dialect.grant(settings.userInWords());
    }

    @Override
    public void release() {
        connection.release();
    }

    @Override
    public void close() {
        connection.close();
    }
}
