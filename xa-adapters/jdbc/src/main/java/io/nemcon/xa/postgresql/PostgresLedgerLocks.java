package io.nemcon.xa.postgresql;

import io.nemcon.core.id.GroupId;
import io.nemcon.xa.recovery.LedgerLocks;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;

/**
 * A sign is a shared advisory lock, whose keys are hashes of its name and of the ledger's id. Behind a pooler none is
 * taken, because it would stay on a backend after its ledger has ended.
 */
final class PostgresLedgerLocks implements LedgerLocks {

    /** Keeps the first key apart from the small numbers that applications use: "NEML". */
    private static final int SALT = 0x4E454D4C;

    private static final String MAY_LOCK = "select 1 where has_table_privilege('pg_catalog.pg_locks', 'select') and "
            + PostgresFunctions.mayCall("pg_try_advisory_lock_shared(int4, int4)") + " and "
            + PostgresFunctions.mayCall("pg_advisory_unlock_shared(int4, int4)");

    @Override
    public String obstacle(Connection connection) throws SQLException {
        if (!isDirect(connection)) {
            return "the connection may lead through a pooler, which does not keep a session's locks";
        }
        return Queries.finds(connection, MAY_LOCK)
                ? ""
                : "this user may not take advisory locks, or may not read pg_locks";
    }

    private static boolean isDirect(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(PGConnection.class)
                    && Queries.finds(
                            connection,
                            "select 1 where " + Pooler.PID + " = "
                                    + connection.unwrap(PGConnection.class).getBackendPID());
        } catch (NoClassDefFoundError otherDriver) {
            return false;
        }
    }

    @Override
    public void take(Connection connection, String name, GroupId own) throws SQLException {
        Queries.finds(
                connection,
                "select pg_catalog.pg_try_advisory_lock_shared(" + keys(name, own) + ") where not "
                        + isHeldHere(name, own));
    }

    @Override
    public void release(Connection connection, String name, GroupId own) throws SQLException {
        Queries.finds(
                connection,
                "select pg_catalog.pg_advisory_unlock_shared(" + keys(name, own) + ") where " + isHeldHere(name, own));
    }

    @Override
    public boolean isHeldByOther(Connection connection, String name, GroupId own) throws SQLException {
        return Queries.finds(connection, holders(name) + " and objid <> " + keyOf(own));
    }

    private static String isHeldHere(String name, GroupId own) {
        return "exists (" + holders(name) + " and objid = " + keyOf(own) + " and pid = " + Pooler.PID + ")";
    }

    private static String holders(String name) {
        return "select 1 from pg_catalog.pg_locks where locktype = 'advisory' and classid = " + keyOf(name)
                + " and objsubid = 2 and database = (select oid from pg_catalog.pg_database where datname ="
                + " pg_catalog.current_database())";
    }

    private static String keys(String name, GroupId own) {
        return keyOf(name) + ", " + keyOf(own);
    }

    private static int keyOf(String name) {
        return (name.hashCode() ^ SALT) & Integer.MAX_VALUE;
    }

    private static int keyOf(GroupId own) {
        return Long.hashCode(own.bits()) & Integer.MAX_VALUE;
    }
}
