package io.nemcon.xa.innodb.failover;

import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.failover.OwnTables;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.innodb.tables.MySqlDecisionTable;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** The table of commit counters in MariaDB and MySQL, beside that of the commit markers. Immutable. */
public final class InnoDbCounterTable extends CounterTable {

    /** The server says so only to a user who has privileges on the table. */
    private static final String NO_SUCH_TABLE = "42S02";

    public InnoDbCounterTable(Connection connection, AdapterSettings settings) throws SQLException {
        super(OwnTables.qualify(NAME, connection, settings));
    }

    @Override
    protected boolean mayLag(Connection connection) throws SQLException {
        return !InnoDbPrimary.isOnlyPrimary(connection);
    }

    @Override
    protected boolean saysMissing(SQLException refusal) {
        return NO_SUCH_TABLE.equals(refusal.getSQLState());
    }

    /** Reads the catalog, because MariaDB's driver would log the error of a query on a missing table. */
    @Override
    protected boolean isListed(Connection connection) throws SQLException {
        return Queries.finds(
                connection,
                "SELECT 1 FROM information_schema.TABLES WHERE TABLE_NAME = '" + NAME
                        + "' AND CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) = "
                        + WitnessTable.text(name().replace("`", "")));
    }

    /** The server checks the privileges first, and only then finds a missing table, or two columns of one name. */
    @Override
    protected Optional<String> probe(Connection connection) throws SQLException {
        if (!isListed(connection)
                && !MySqlDecisionTable.isAllowed(connection, "CREATE TABLE " + name() + " (writer INT, writer INT)")) {
            return Optional.of("this user may not create it");
        }
        for (String sql : List.of(
                "INSERT INTO " + name() + " (writer, steps) SELECT 0, 0 FROM DUAL WHERE FALSE",
                "UPDATE " + name() + " SET steps = 0 WHERE writer = -1",
                "DELETE FROM " + name() + " WHERE writer = -1")) {
            if (!MySqlDecisionTable.isAllowed(connection, sql)) {
                return Optional.of("this user lacks privileges on it");
            }
        }
        return Optional.empty();
    }

    @Override
    protected List<String> createSql() {
        return List.of("CREATE TABLE IF NOT EXISTS " + name()
                + " (writer BIGINT NOT NULL PRIMARY KEY, steps BIGINT NOT NULL) ENGINE=InnoDB");
    }

    /** Readers do not wait here, and Connector/J would start a thread for each connection that uses a timeout. */
    @Override
    protected void limitWait(Statement statement) {}

    /** A user with many privileges could write on a former primary, which would stop its replication. */
    @Override
    protected void beginStep(Connection connection) throws SQLException {
        ServerRole.requirePrimary(connection);
    }

    @Override
    protected boolean force(Connection connection) {
        return true; // A step is as durable as the commits that it counts.
    }

    @Override
    protected boolean probesCreation(Connection connection) {
        return true;
    }
}
