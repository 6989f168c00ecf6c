package io.nemcon.xa.innodb.connection;

import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Switches the connections of a pool in undo mode to {@code binlog_format = ROW}, if their user may do that. In any
 * other format a trigger locks what it reads. A writer that waits for an undecided branch then locks that branch's row
 * in the undo log, and the branch can't end until the writer has given up. Thread-safe.
 */
public final class RowLogging {

    /** Returns 1 if the server's connections begin with a format in which triggers lock what they read. */
    public static final String IS_MIXED = "SELECT @@log_bin AND @@GLOBAL.binlog_format = 'MIXED'";

    /** The error is handled in SQL, because the driver logs those that reach it. */
    private static final String TRY_TO_SWITCH = "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR "
            + InnoDbErrors.PRIVILEGE_MISSING + " BEGIN END; IF @@log_bin AND @@binlog_format = 'MIXED' THEN"
            + " SET SESSION binlog_format = 'ROW'; END IF; END";

    private final Set<Connection> tried = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Costs a message only before the first use of a connection. MySQL logs rows by default. */
    public void prefer(Connection connection) throws SQLException {
        if (tried.add(connection) && !ServerKind.isMySql(connection)) {
            Queries.execute(connection, TRY_TO_SWITCH);
        }
    }

    /** The answer to {@link #IS_MIXED}. */
    public static boolean isMixed(Connection connection) throws SQLException {
        return Queries.isTrue(connection, IS_MIXED);
    }
}
