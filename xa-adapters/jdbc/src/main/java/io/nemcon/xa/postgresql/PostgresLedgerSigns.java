package io.nemcon.xa.postgresql;

import io.nemcon.core.id.GroupId;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the embedded ledgers that use a database notice each other, in two ways.
 *
 * <p>The agent of each holds a shared advisory lock for its session, whose second key is a hash of the ledger's id.
 * That needs no privilege, but ends with the process, and a pooler would pass it on to other clients.
 *
 * <p>The comment of an empty schema names the ledger that has started last. Unlike a table, it is not replicated to
 * subscribers, and needs no privilege for a dump.
 */
final class PostgresLedgerSigns {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresLedgerSigns.class);

    private static final String SCHEMA = "nemcon_ledger";

    /** First half of the lock's key: "NEML". */
    private static final int KEY = 0x4E454D4C;

    private static final String MAY_LOCK = "select 1 where has_table_privilege('pg_catalog.pg_locks', 'select') and "
            + PostgresFunctions.mayCall("pg_try_advisory_lock_shared(int4, int4)");

    private static final String HOLDERS = "select 1 from pg_catalog.pg_locks where locktype = 'advisory' and classid = "
            + KEY + " and objsubid = 2 and database = (select oid from pg_catalog.pg_database where datname ="
            + " pg_catalog.current_database())";

    private static final String THE_SCHEMA = " from pg_catalog.pg_namespace where nspname = '" + SCHEMA + "'";

    private static final String LAST_LEDGER = "select pg_catalog.obj_description(oid, 'pg_namespace')" + THE_SCHEMA;
    private static final String CONNECTED = "another embedded ledger is connected";

    private static final String MAY_RECORD = "select 1 where has_database_privilege(current_database(), 'create')"
            + " and current_setting('transaction_read_only') = 'off'"
            + " and not exists (select" + THE_SCHEMA + " and not pg_has_role(nspowner, 'usage'))";

    /** Whether this process has tried to write the comment, which it does once. */
    private volatile boolean recorded;

    private volatile boolean leavesNoSign;

    /** Leaves the signs of this ledger, and describes one of another ledger; empty if there is none. */
    String signOfOther(Connection connection, boolean pooled, GroupId own) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String last = text(statement, LAST_LEDGER);
            if (!recorded && !last.equals(own.toString())) {
                record(statement, own);
            }
            recorded = true;
            boolean mayLock = !pooled && !text(statement, MAY_LOCK).isEmpty();
            leavesNoSign =
                    !mayLock && last.isEmpty() && text(statement, LAST_LEDGER).isEmpty();
            if (mayLock && isAnotherConnected(statement, own)) {
                return CONNECTED;
            }
            return describeLast(last, own);
        }
    }

    /** Says why {@link #signOfOther} has left no sign; empty if it has left one. */
    String obstacle() {
        return leavesNoSign
                ? "this user can neither hold an advisory lock for its session nor create the schema " + SCHEMA
                        + "; grant it CREATE on the database"
                : "";
    }

    /** Like {@link #signOfOther}, but leaves no sign. */
    static String findOther(Connection connection, GroupId own) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return !text(statement, MAY_LOCK).isEmpty() && isLockedByOther(statement, own)
                    ? CONNECTED
                    : describeLast(text(statement, LAST_LEDGER), own);
        }
    }

    private static String describeLast(String last, GroupId own) {
        return last.isEmpty() || last.equals(own.toString())
                ? ""
                : "the comment of the schema " + SCHEMA + " names ledger " + last;
    }

    /** The commit does not wait for a standby, and no statement waits long for a lock. */
    private static void record(Statement statement, GroupId own) throws SQLException {
        if (text(statement, MAY_RECORD).isEmpty()) {
            return;
        }
        try {
            statement.execute("select pg_catalog.set_config('synchronous_commit', 'local', true),"
                    + " pg_catalog.set_config('lock_timeout', '1s', true); CREATE SCHEMA IF NOT EXISTS " + SCHEMA
                    + "; COMMENT ON SCHEMA " + SCHEMA + " IS '" + own + "'");
        } catch (SQLException e) {
            if (!PostgresErrors.isRefusal(e)) {
                throw e;
            }
            LOG.debug("this ledger could not be recorded in the schema {}", SCHEMA, e);
        }
    }

    private static boolean isAnotherConnected(Statement statement, GroupId own) throws SQLException {
        int id = lockKeyOf(own);
        statement.execute("select pg_catalog.pg_try_advisory_lock_shared(" + KEY + ", " + id + ") where not exists ("
                + HOLDERS + " and pid = pg_catalog.pg_backend_pid())");
        return isLockedByOther(statement, own);
    }

    private static boolean isLockedByOther(Statement statement, GroupId own) throws SQLException {
        return !text(statement, HOLDERS + " and objid <> " + lockKeyOf(own)).isEmpty();
    }

    private static int lockKeyOf(GroupId own) {
        return Long.hashCode(own.bits()) & Integer.MAX_VALUE;
    }

    private static String text(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            String text = row.next() ? row.getString(1) : null;
            return text == null ? "" : text;
        }
    }
}
