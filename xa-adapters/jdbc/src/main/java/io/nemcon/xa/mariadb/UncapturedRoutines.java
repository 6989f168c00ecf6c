package io.nemcon.xa.mariadb;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.mariadb.undo.WriteTargets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the routines of a database in undo mode that write to another database. A branch that calls one does not show
 * that in its SQL. The server lists only routines on which this user has a privilege.
 */
final class UncapturedRoutines {

    private static final String CHECK = "routines";

    /** Limit of the names in one message. */
    private static final int NAMES_MAX = 10;

    private static final String ROUTINES = "SELECT ROUTINE_NAME, IFNULL(ROUTINE_DEFINITION, ''), ROUTINE_SCHEMA FROM"
            + " information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE() AND LEFT(ROUTINE_NAME, 7) <> 'nemcon_'"
            + " ORDER BY ROUTINE_NAME";

    private UncapturedRoutines() {}

    static List<Finding> check(Connection connection) throws SQLException {
        List<String> writing = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(ROUTINES)) {
            while (rows.next()) {
                String name = rows.getString(1);
                String definition = rows.getString(2);
                if (definition.isEmpty()) {
                    hidden.add(name);
                }
                WriteTargets.otherThan(rows.getString(3), definition)
                        .ifPresent(other -> writing.add(name + " writes to " + other));
            }
        }
        if (!writing.isEmpty()) {
            return List.of(Finding.risk(
                    RiskKind.UNCAPTURED_ROUTINE,
                    CHECK,
                    "this user may call routines that write to other databases, which its undo log does not cover: "
                            + listOf(writing),
                    "revoke EXECUTE on them, or accept the risk if no transaction over several databases calls them"));
        }
        return hidden.isEmpty()
                ? List.of()
                : List.of(Finding.skipped(
                                CHECK,
                                "this user may not read the definitions of " + listOf(hidden)
                                        + "; nemcon undo install names the routines that write to other databases")
                        .withRisk(RiskKind.UNCAPTURED_ROUTINE));
    }

    private static String listOf(List<String> names) {
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
