package io.nemcon.xa.h2;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;

/** The diagnostic probe with which {@code nemcon doctor} examines an H2 database. */
record H2Probe(AdapterSettings settings) implements Examinee {

    @Override
    public CommitMode mode() {
        return CommitMode.XA_RESOURCE;
    }

    @Override
    public Facts facts() {
        try (Connection connection = new H2XaDataSource(settings).plainConnection()) {
            DatabaseMetaData data = connection.getMetaData();
            int prepared = H2PreparedBranches.listPreparedNames(connection).size();
            Finding version = Finding.ok("server version", "H2 " + data.getDatabaseProductVersion());
            return new Facts(
                    "H2 " + data.getDatabaseProductVersion(),
                    data.getDriverName() + " " + data.getDriverVersion(),
                    true,
                    settings.mode() == Mode.UNDO
                            ? List.of(version)
                            : List.of(
                                    version,
                                    Finding.ok("prepared transactions", prepared + " in doubt"),
                                    Finding.note(
                                            "prepared transactions",
                                            H2Database.limits(settings.url()),
                                            "use undo mode, PostgreSQL or MariaDB if a transaction must not be lost"
                                                    + " when the application crashes")));
        } catch (SQLException e) {
            boolean refused = "28000".equals(e.getSQLState());
            Finding problem = Finding.problem(
                    "connection",
                    JdbcPasswords.masked(settings.url())
                            + (refused ? " cannot be used: " : " does not answer: ")
                            + e.getMessage(),
                    refused ? "check user and password" : "");
            return new Facts("", "H2 JDBC Driver", false, List.of(problem));
        }
    }

    @Override
    public void write(Connection handle) throws SQLException {
        if (settings.mode() == Mode.TWO_PHASE && !H2Session.isAdministrator(handle)) {
            throw new SQLException(
                    "H2 shows prepared transactions only to administrators, so this user cannot use two-phase mode;"
                            + " run ALTER USER ... ADMIN TRUE, or use local mode or undo mode",
                    "42501");
        }
        Queries.execute(handle, "select 1");
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        Queries.execute(handle, "select 1/0");
    }

    @Override
    public String session(Connection handle) throws SQLException {
        return Queries.single(handle, "select session_id()", row -> Integer.toString(row.getInt(1)));
    }

    @Override
    public void endSession(String session) throws SQLException {
        try (Connection connection = new H2XaDataSource(settings).plainConnection()) {
            Queries.execute(connection, "call abort_session(" + Integer.parseInt(session) + ")");
        }
    }

    @Override
    public boolean listsBranchesOfTrials() {
        return false;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return true;
    }

    @Override
    public void cleanUp(BranchId branch) {
        // The probe writes nothing, so there is nothing to clean up.
    }
}
