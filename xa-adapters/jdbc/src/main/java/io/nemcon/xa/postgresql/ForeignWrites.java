package io.nemcon.xa.postgresql;

import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * SQL that finds a transaction's writes to foreign tables. They assign no transaction id, and any commit makes them
 * final. None of it depends on the transaction's snapshot, so it also finds a table that is newer than that.
 */
final class ForeignWrites {

    /** Cheap, unlike a look at the locks. False if the database has never had a foreign table. */
    static final String ARE_POSSIBLE = "pg_catalog.pg_relation_size('pg_catalog.pg_foreign_table') > 0";

    /** The end of a query with a row for each such table, whose name is {@code o.identity}. */
    static final String FROM_TABLES = " from pg_catalog.pg_locks l,"
            + " pg_catalog.pg_identify_object('pg_catalog.pg_class'::pg_catalog.regclass, l.relation, 0) o"
            + " where l.pid = pg_catalog.pg_backend_pid() and l.mode = 'RowExclusiveLock' and o.type = 'foreign table'";

    static final String PRIVILEGES =
            "SELECT on pg_locks, and EXECUTE on pg_lock_status, pg_relation_size and pg_identify_object";

    private static final String HAS_PRIVILEGES = "select has_table_privilege('pg_catalog.pg_locks', 'select') and "
            + PostgresFunctions.mayCall("pg_lock_status()") + " and "
            + PostgresFunctions.mayCall("pg_relation_size(regclass)") + " and "
            + PostgresFunctions.mayCall("pg_relation_size(regclass, text)") + " and "
            + PostgresFunctions.mayCall("pg_identify_object(oid, oid, int4)");

    private ForeignWrites() {}

    /** Whether this user may run that SQL. The server checks the privileges also for a part that it does not run. */
    static boolean areVisible(Connection connection) throws SQLException {
        return Queries.isTrue(connection, HAS_PRIVILEGES);
    }
}
