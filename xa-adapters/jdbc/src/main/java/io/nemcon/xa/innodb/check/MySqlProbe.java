package io.nemcon.xa.innodb.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.vendor.WitnessRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lets the doctor examine MySQL in two-phase mode. Only the table of commit markers differs from MariaDB. */
public final class MySqlProbe extends InnoDbProbe {

    private String initializationError = "";

    public MySqlProbe(AdapterSettings settings) {
        super(settings);
    }

    /** Adds advice that no setting of the primary would satisfy, so applications do not log it at each start. */
    @Override
    public Facts facts() {
        Facts facts = super.facts();
        if (facts.answered() && facts.findings().stream().noneMatch(one -> one.verdict() == Finding.Verdict.PROBLEM)) {
            initializeMarkerTable();
        }
        if (!facts.answered() || !seesBinaryLogReaders()) {
            return facts;
        }
        List<Finding> findings = new ArrayList<>(facts.findings());
        findings.add(Finding.note(
                "replicas",
                "replicas or change data capture read this server's binary log. A replication filter stops a replica"
                        + " at a prepared branch that it leaves empty, and change data capture may publish the rows of"
                        + " a branch that is rolled back later",
                "use no replication filters, and a reader that waits for XA COMMIT"));
        return new Facts(facts.server(), facts.driver(), true, findings);
    }

    /** A table that an administrator has created is empty, and branches write no markers until it has its number. */
    private void initializeMarkerTable() {
        try (InnoDbInspection server = open()) {
            WitnessRows.of(server.connection(), settings()).initializeIfEmpty(server.connection());
        } catch (SQLException e) {
            initializationError = InnoDbErrors.message(e);
        }
    }

    /** Only a user with the PROCESS privilege sees them. */
    private boolean seesBinaryLogReaders() {
        try (InnoDbInspection server = open()) {
            return server.text("SELECT 1 FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'")
                    != null;
        } catch (SQLException reportedByTheOtherChecks) {
            return false;
        }
    }

    @Override
    boolean hasMarkerTable(InnoDbInspection server) throws SQLException {
        return WitnessRows.of(server.connection(), settings()).number(server.connection()) != null;
    }

    @Override
    String createMarkerTable(InnoDbInspection server) throws SQLException {
        WitnessRows rows = WitnessRows.of(server.connection(), settings());
        if (!initializationError.isEmpty()) {
            throw new SQLException(rows.name() + " could not be initialized: " + initializationError);
        }
        return rows.create() + " ENGINE=InnoDB";
    }

    @Override
    void deleteMarker(InnoDbInspection server, BranchId branch) throws SQLException {
        WitnessRows.of(server.connection(), settings()).remove(server.connection(), branch);
    }
}
