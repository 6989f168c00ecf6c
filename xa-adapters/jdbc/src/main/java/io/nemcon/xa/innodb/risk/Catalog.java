package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.connection.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Reads the objects of databases in MariaDB and MySQL. The server silently omits those on which the user has no
 * privilege.
 *
 * @param caseless whether the server ignores the case of the names of tables and databases
 */
record Catalog(Connection connection, boolean caseless) {

    /** Limit of the triggers, of the routines and of the views that are read of one database. */
    static final int OBJECTS_MAX = 5_000;

    private static final String LIMIT = " LIMIT " + (OBJECTS_MAX + 1);

    private static final String ENGINES = "SELECT TABLE_NAME, ENGINE, '' FROM information_schema.TABLES WHERE"
            + " TABLE_SCHEMA = ? AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') AND LEFT(TABLE_NAME, 7) <> 'nemcon_'"
            + " AND ENGINE IN (SELECT ENGINE FROM information_schema.ENGINES WHERE TRANSACTIONS = 'NO')";

    private static final String TABLES =
            "SELECT TABLE_NAME, '', '' FROM information_schema.TABLES WHERE TABLE_SCHEMA = ?";

    private static final String TRIGGERS = "SELECT EVENT_OBJECT_TABLE, ACTION_STATEMENT, EVENT_MANIPULATION FROM"
            + " information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ? AND LEFT(TRIGGER_NAME, 7) <> 'nemcon_'";

    private static final String ROUTINES = "SELECT ROUTINE_NAME, ROUTINE_DEFINITION, IF(ROUTINE_TYPE = 'FUNCTION',"
            + " 'FUNCTION', 'CALL') FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = ?"
            + " AND LEFT(ROUTINE_NAME, 7) <> 'nemcon_'";

    private static final String VIEWS = "SELECT TABLE_NAME, VIEW_DEFINITION, '' FROM information_schema.VIEWS"
            + " WHERE TABLE_SCHEMA = ? AND IS_UPDATABLE = 'YES'";

    /**
     * @param name for a trigger, that of its table
     * @param text empty if the user may not read it
     */
    record Definition(String name, String text, String event) {}

    static Catalog of(Connection connection) throws SQLException {
        return new Catalog(connection, !"0".equals(Queries.text(connection, "SELECT @@lower_case_table_names")));
    }

    /** Returns the engine of each table that has no transactions. The map compares names as the server does. */
    NavigableMap<String, String> engines(String database) throws SQLException {
        NavigableMap<String, String> engines =
                caseless ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new TreeMap<>();
        definitions(ENGINES, database).forEach(table -> engines.put(table.name(), table.text()));
        return engines;
    }

    List<String> tablesAndViews(String database) throws SQLException {
        return definitions(TABLES, database).stream().map(Definition::name).toList();
    }

    List<Definition> triggers(String database) throws SQLException {
        return definitions(TRIGGERS + LIMIT, database);
    }

    List<Definition> routines(String database) throws SQLException {
        return definitions(ROUTINES + LIMIT, database);
    }

    List<Definition> updatableViews(String database) throws SQLException {
        return definitions(VIEWS + LIMIT, database);
    }

    Grants grants() throws SQLException {
        return Grants.of(connection, caseless);
    }

    private List<Definition> definitions(String sql, String database) throws SQLException {
        List<Definition> found = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, database);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    found.add(new Definition(
                            rows.getString(1), Objects.requireNonNullElse(rows.getString(2), ""), rows.getString(3)));
                }
            }
        }
        return found;
    }
}
