package io.nemcon.xa.waits;

import io.nemcon.core.deadlock.ServerWaits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The SQL by which one kind of server shows its lock waits. */
public interface LockWaitDialect {

    /** See {@link LockWaitSource#read}. The connection is in auto-commit mode, and is left so. */
    ServerWaits read(Connection connection, List<Long> connections) throws SQLException;

    /**
     * Throws unless {@link #read} would see a wait. An empty answer alone does not prove that.
     *
     * @throws InvisibleWaitsException if the cause is not a missing privilege
     */
    default void requireVisible(Connection connection) throws SQLException {
        read(connection, List.of(0L));
    }

    /** Whether {@link #read} also returns waits for guarded rows. An undo log of an earlier release does not show them. */
    boolean showsGuardWaits(Connection connection) throws SQLException;

    /** Returns the statements that give this user the privileges for {@link #read}. */
    String grant(String user);
}
