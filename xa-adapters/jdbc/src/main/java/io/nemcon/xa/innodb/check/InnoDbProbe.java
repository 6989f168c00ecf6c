package io.nemcon.xa.innodb.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.text.Durations;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets the doctor examine MariaDB or MySQL. Any statement but a plain read makes a branch one that writes: its witness,
 * if nothing else.
 */
public class InnoDbProbe implements Examinee {

    private final AdapterSettings settings;

    /** Whether a branch of the examination leaves a row, without which it would not outlive its connection. */
    private boolean witnessed;

    private String missingTable = "";

    public InnoDbProbe(AdapterSettings settings) {
        this.settings = settings;
    }

    @Override
    public CommitMode mode() {
        return CommitMode.TWO_PHASE_SQL;
    }

    @Override
    public Facts facts() {
        return InnoDbFacts.of(settings).facts();
    }

    @Override
    public void write(Connection handle) throws SQLException {
        Queries.execute(handle, "DO 0");
        try (InnoDbInspection server = open()) {
            witnessed = hasMarkerTable(server);
            missingTable = witnessed ? "" : createMarkerTable(server);
        }
    }

    @Override
    public String missingTable() {
        return missingTable;
    }

    /** Returns the statement that creates the table of commit markers; empty if the URL names no schema for it. */
    String createMarkerTable(InnoDbInspection server) throws SQLException {
        WitnessTable table = table(server);
        return table == null ? "" : table.create();
    }

    boolean hasMarkerTable(InnoDbInspection server) throws SQLException {
        WitnessTable table = table(server);
        return table != null && server.isThere(table);
    }

    void deleteMarker(InnoDbInspection server, BranchId branch) throws SQLException {
        server.execute("DELETE FROM " + Objects.requireNonNull(table(server)).name() + " WHERE branch = "
                + InnoDbXid.key(branch));
    }

    final AdapterSettings settings() {
        return settings;
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        Queries.execute(handle, "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'refused on purpose, by the examination'");
    }

    @Override
    public String session(Connection handle) throws SQLException {
        return Queries.single(handle, "SELECT CONNECTION_ID()", row -> Long.toString(row.getLong(1)));
    }

    /** Waits first for the session to end by itself: ending it by force leaves a line in the server's log. */
    @Override
    public void endSession(String session) throws SQLException {
        try (InnoDbInspection server = open()) {
            Owner owner = new Owner(Long.parseLong(session), server.serverStarted());
            Deadline bySelf = new Deadline(settings.verifyTimeout().dividedBy(2));
            while (server.sees(owner) && bySelf.pause()) {
                // it may still end by itself
            }
            Deadline deadline = new Deadline(settings.verifyTimeout().dividedBy(2));
            Departures departures = new Departures();
            while (!server.end(owner, departures)) {
                if (!deadline.pause()) {
                    throw new SQLException("connection " + session + " did not end within "
                            + Durations.exact(settings.verifyTimeout().toMillis()));
                }
            }
        }
    }

    @Override
    public boolean listsBranchesOfTrials() {
        return witnessed;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return true;
    }

    /** Removes the branch's witness, which no agent would ever do. */
    @Override
    public void cleanUp(BranchId branch) throws SQLException {
        try (InnoDbInspection server = open()) {
            if (hasMarkerTable(server)) {
                deleteMarker(server, branch);
            }
        }
    }

    private @Nullable WitnessTable table(InnoDbInspection server) throws SQLException {
        return WitnessTable.of(settings, server.text("SELECT DATABASE()"));
    }

    final InnoDbInspection open() throws SQLException {
        return InnoDbInspection.open(settings);
    }
}
