package io.nemcon.harness.database;

import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The undo log of a database, read by plain SQL as a DBA would. Thread-safe.
 *
 * @param branches name of the table that has a row for each branch that has voted
 */
record UndoTables(BankDatabase bank, String branches) {

    /** Name of that table where the database has schemas; below, where it has none. */
    static final String IN_SCHEMA = "nemcon.branch";

    static final String BESIDE_OTHERS = "nemcon_branch";

    /** Installs the undo log for these tables. */
    void install(String... tables) throws SQLException {
        Undo.in(bank.plain()).install(tables);
    }

    /**
     * Returns the gtrids, in lower-case hexadecimal digits, of branches that have voted and are neither committed nor
     * undone.
     */
    List<String> undecided() throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = bank.plain().getConnection();
                PreparedStatement statement =
                        connection.prepareStatement("SELECT gtrid FROM " + branches + " WHERE state IN ('V', 'U')");
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                found.add(HexFormat.of().formatHex(rows.getBytes(1)));
            }
        }
        return found;
    }
}
