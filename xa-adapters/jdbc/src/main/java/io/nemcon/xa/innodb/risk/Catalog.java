package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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

    private static final String ENGINES = "SELECT TABLE_NAME, ENGINE FROM information_schema.TABLES WHERE"
            + " TABLE_SCHEMA = ? AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') AND LEFT(TABLE_NAME, 7) <> 'nemcon_'"
            + " AND ENGINE IN (SELECT ENGINE FROM information_schema.ENGINES WHERE TRANSACTIONS = 'NO')";

    private static final String TABLES = "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = ?";

    private static final String TRIGGERS =
            "SELECT " + StoredCode.OF_TRIGGER + ", EVENT_OBJECT_TABLE, EVENT_MANIPULATION"
                    + " FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ? AND LEFT(TRIGGER_NAME, 7) <> 'nemcon_'";

    private static final String ROUTINES = "SELECT " + StoredCode.OF_ROUTINE + ", ROUTINE_NAME, IF(ROUTINE_TYPE ="
            + " 'FUNCTION', 'FUNCTION', 'CALL') FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = ?"
            + " AND LEFT(ROUTINE_NAME, 7) <> 'nemcon_'";

    private static final String VIEWS = "SELECT TABLE_NAME, IFNULL(VIEW_DEFINITION, '') FROM information_schema.VIEWS"
            + " WHERE TABLE_SCHEMA = ? AND IS_UPDATABLE = 'YES'";

    /**
     * @param name for a trigger, that of its table
     * @param body empty if the user may not read it
     */
    record Definition(String name, Tokens body, String event) {}

    private record Listed(StoredCode code, String name, String event) {}

    static Catalog of(Connection connection) throws SQLException {
        return new Catalog(connection, !"0".equals(Queries.text(connection, "SELECT @@lower_case_table_names")));
    }

    /** Returns the engine of each table that has no transactions. The map compares names as the server does. */
    NavigableMap<String, String> engines(String database) throws SQLException {
        NavigableMap<String, String> engines =
                caseless ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new TreeMap<>();
        query(ENGINES, database, row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(table -> engines.put(table.getKey(), table.getValue()));
        return engines;
    }

    List<String> tablesAndViews(String database) throws SQLException {
        return query(TABLES, database, row -> row.getString(1));
    }

    List<Definition> triggers(String database) throws SQLException {
        return definitions(TRIGGERS + LIMIT, database);
    }

    List<Definition> routines(String database) throws SQLException {
        return definitions(ROUTINES + LIMIT, database);
    }

    List<Definition> updatableViews(String database) throws SQLException {
        return query(
                VIEWS + LIMIT,
                database,
                row -> new Definition(row.getString(1), Tokens.of(row.getString(2), SqlDialect.MYSQL), ""));
    }

    Grants grants() throws SQLException {
        return Grants.of(connection, caseless);
    }

    private List<Definition> definitions(String sql, String database) throws SQLException {
        List<Definition> found = new ArrayList<>();
        for (Listed one :
                query(sql, database, row -> new Listed(StoredCode.of(row), row.getString(6), row.getString(7)))) {
            found.add(new Definition(one.name(), one.code().body(connection), one.event()));
        }
        return found;
    }

    private <T> List<T> query(String sql, String database, Queries.RowReader<T> reader) throws SQLException {
        return Queries.list(connection, sql, reader, database);
    }
}
