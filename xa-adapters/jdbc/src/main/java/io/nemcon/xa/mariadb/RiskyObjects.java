package io.nemcon.xa.mariadb;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The tables and procedures of one database whose work a rollback does not undo. Never changed after it was read.
 *
 * @param engines the engine of each table that has no transactions; it compares names as the server does
 * @param committing the procedures, in lower case, whose text is visible and has a statement that commits
 * @param indirect what else writes to those tables; it is read only if there are any
 */
record RiskyObjects(Map<String, String> engines, Set<String> committing, IndirectWrites indirect) {

    static final RiskyObjects NONE = new RiskyObjects(Map.of(), Set.of(), IndirectWrites.NONE);

    private static final String TABLES = "SELECT TABLE_NAME, ENGINE, @@lower_case_table_names FROM"
            + " information_schema.TABLES WHERE TABLE_SCHEMA = ? AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')"
            + " AND ENGINE IN (SELECT ENGINE FROM information_schema.ENGINES WHERE TRANSACTIONS = 'NO')";

    private static final String PROCEDURES = "SELECT ROUTINE_NAME, ROUTINE_DEFINITION FROM information_schema.ROUTINES"
            + " WHERE ROUTINE_SCHEMA = ? AND ROUTINE_TYPE = 'PROCEDURE' AND ROUTINE_DEFINITION IS NOT NULL";

    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("(?s)'(?:[^'\\\\]++|\\\\.)*+'|\"[^\"]*+\"|`[^`]*+`|(?:--\\s|#)[^\\n]*+|/\\*.*?\\*/");

    private static final Pattern COMMITS = Pattern.compile(
            "(?:^|;|\\b(?:begin|atomic|then|else|do|loop|repeat)\\s)\\s*+(?:commit(?:\\s++work)?\\s*+(?:;|$|and\\b)"
                    + "|start\\s++transaction\\b|(?:create|alter|drop|rename)\\s++table\\b)",
            Pattern.CASE_INSENSITIVE);

    /** @param withProcedures whether a procedure can commit in this mode, unnoticed if the application then dies */
    static RiskyObjects read(Connection connection, String database, boolean withProcedures) throws SQLException {
        SortedMap<String, String> engines = readEngines(connection, database);
        return new RiskyObjects(
                engines,
                withProcedures ? readCommitting(connection, database) : Set.of(),
                engines.isEmpty()
                        ? IndirectWrites.NONE
                        : IndirectWrites.read(connection, database, engines.keySet(), engines.comparator() != null));
    }

    boolean isEmpty() {
        return engines.isEmpty() && committing.isEmpty();
    }

    private static SortedMap<String, String> readEngines(Connection connection, String database) throws SQLException {
        SortedMap<String, String> exact = new TreeMap<>();
        SortedMap<String, String> caseless = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try (PreparedStatement query = connection.prepareStatement(TABLES)) {
            query.setString(1, database);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    if (!rows.getString(1).startsWith("nemcon_")) {
                        (rows.getInt(3) == 0 ? exact : caseless).put(rows.getString(1), rows.getString(2));
                    }
                }
            }
        }
        return exact.isEmpty() ? caseless : exact;
    }

    private static Set<String> readCommitting(Connection connection, String database) throws SQLException {
        Set<String> committing = new HashSet<>();
        try (PreparedStatement query = connection.prepareStatement(PROCEDURES)) {
            query.setString(1, database);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    String body = QUOTED_OR_COMMENT.matcher(rows.getString(2)).replaceAll(" ");
                    if (COMMITS.matcher(body).find()) {
                        committing.add(rows.getString(1).toLowerCase(Locale.ROOT));
                    }
                }
            }
        }
        return committing;
    }
}
