package io.nemcon.xa.h2;

import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.local.QualifiedTable;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The table of decisions in H2, which by default writes a commit to its file only after a delay. Immutable. */
final class H2DecisionTable extends QualifiedTable {

    H2DecisionTable(Connection connection) throws SQLException {
        super(connection, connection.getSchema());
    }

    /** The setting lasts until the database is closed. */
    @Override
    protected void forceCommits(Connection connection) throws SQLException {
        if (isFile(connection) && delaysWrites(connection) && isAdministrator(connection)) {
            Queries.execute(connection, "SET WRITE_DELAY 0");
        }
    }

    @Override
    protected ServerState queryServerState(Connection connection) throws SQLException {
        return isFile(connection) && delaysWrites(connection) && !isAdministrator(connection)
                ? ServerState.ofUnforcedCommits(
                        "",
                        "Killing H2's process can lose the last decisions, because it writes commits to its file after a"
                                + " delay that only an administrator can switch off: run ALTER USER "
                                + connection.getMetaData().getUserName() + " ADMIN TRUE.")
                : super.queryServerState(connection);
    }

    private static boolean isFile(Connection connection) throws SQLException {
        return Queries.text(connection, "SELECT DATABASE_PATH()") != null;
    }

    /** The columns have other names before H2 2.0. */
    private static boolean isAdministrator(Connection connection) throws SQLException {
        String user = Queries.text(connection, "SELECT CURRENT_USER");
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT * FROM INFORMATION_SCHEMA.USERS")) {
            while (rows.next()) {
                if (rows.getString(1).equalsIgnoreCase(user)) {
                    return rows.getBoolean(2);
                }
            }
        }
        return false;
    }

    /** The columns have other names before H2 2.0. A stored value is listed first, and has no effect after a restart. */
    private static boolean delaysWrites(Connection connection) throws SQLException {
        boolean delays = true;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT * FROM INFORMATION_SCHEMA.SETTINGS")) {
            while (rows.next()) {
                if ("WRITE_DELAY".equalsIgnoreCase(rows.getString(1))) {
                    delays = !"0".equals(rows.getString(2));
                }
            }
        }
        return delays;
    }
}
