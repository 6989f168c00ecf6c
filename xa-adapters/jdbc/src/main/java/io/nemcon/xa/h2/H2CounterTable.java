package io.nemcon.xa.h2;

import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.failover.OwnTables;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/** The table of commit counters in H2, which writes a commit to its file only after a delay. Immutable. */
final class H2CounterTable extends CounterTable {

    private static final String ADMIN_RIGHTS_REQUIRED = "90040";

    H2CounterTable(Connection connection, AdapterSettings settings) throws SQLException {
        super(OwnTables.qualify(NAME, connection, settings));
    }

    /** Reads the catalog, because H2 would write the error of a query on a missing table to its trace file. */
    @Override
    protected boolean mayExist(Connection connection) throws SQLException {
        return Queries.finds(
                connection, "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE LOWER(TABLE_NAME) = '" + NAME + "'");
    }

    @Override
    protected boolean force(Connection connection) throws SQLException {
        try {
            Queries.execute(connection, "CHECKPOINT SYNC");
            return true;
        } catch (SQLException e) {
            if (!ADMIN_RIGHTS_REQUIRED.equals(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }

    /** An administrator may do everything. */
    @Override
    protected boolean probesCreation(Connection connection) throws SQLException {
        return !H2Database.isTooOld(connection)
                && Queries.finds(
                        connection,
                        "SELECT 1 FROM INFORMATION_SCHEMA.USERS WHERE USER_NAME = CURRENT_USER AND IS_ADMIN");
    }
}
