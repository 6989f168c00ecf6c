package io.nemcon.xa.innodb.tables;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.local.QualifiedTable;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of decisions in MySQL. Other servers that speak its protocol get here too, and may lack its variables. */
public final class MySqlDecisionTable extends QualifiedTable {

    /** The error codes for a missing privilege on a database, a table and a column. */
    private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142, 1143);

    /** The database in whose catalog the table is looked up; null if it is queried instead. */
    private final @Nullable String catalog;

    public MySqlDecisionTable(Connection connection) throws SQLException {
        super(connection, connection.getCatalog());
        this.catalog = Drivers.isMariaDb(DriverConnections.unwrapFully(connection)) ? connection.getCatalog() : null;
    }

    /** MariaDB's driver would log the error of a query on a missing table. */
    @Override
    protected boolean exists(Connection connection) throws SQLException {
        return catalog == null ? super.exists(connection) : new MariaDbDecisionTable(catalog).exists(connection);
    }

    @Override
    protected ServerState queryServerState(Connection connection) throws SQLException {
        try {
            return MariaDbDecisionTable.stateOfInnoDb(connection);
        } catch (SQLException unknownVariable) {
            if (connection.isClosed()) {
                throw unknownVariable;
            }
            return super.queryServerState(connection);
        }
    }

    @Override
    protected void requirePrimary(Connection connection) throws SQLException {
        ServerRole.requirePrimary(connection);
    }

    @Override
    protected boolean hasWritePrivileges(Connection connection) throws SQLException {
        return isAllowed(
                        connection,
                        "INSERT INTO " + name()
                                + " (gtrid, outcome, decided_at) SELECT '', '', 0 FROM DUAL WHERE FALSE")
                && isAllowed(connection, "DELETE FROM " + name() + " WHERE FALSE");
    }

    /** The server checks the privilege first, and then finds two columns of one name. */
    @Override
    protected Optional<String> describeCreateObstacle(Connection connection) throws SQLException {
        return isAllowed(connection, "CREATE TABLE " + name() + " (gtrid INT, gtrid INT)")
                ? Optional.empty()
                : Optional.of("this user lacks the privilege to create the decision table");
    }

    public static boolean isAllowed(Connection connection, String sql) throws SQLException {
        try {
            Queries.execute(connection, sql);
            return true;
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return !ACCESS_DENIED.contains(e.getErrorCode());
        }
    }
}
