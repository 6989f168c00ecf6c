package io.nemcon.xa.h2;

import io.nemcon.xa.h2.undo.GuardTrigger;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the table definitions that the undo log's installer needs from H2's catalog. Not thread-safe. */
final class H2Catalog {

    private static final String SELECT_TABLES =
            "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE, STORAGE_TYPE FROM INFORMATION_SCHEMA.TABLES"
                    + " WHERE UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG', 'NEMCON', 'NEMCON_SETTLED') AND TABLE_TYPE <> 'VIEW'"
                    + " AND LOWER(TABLE_NAME) <> 'nemcon_counter'"
                    + " ORDER BY TABLE_SCHEMA, TABLE_NAME";

    private static final String SELECT_COLUMNS =
            "SELECT COLUMN_NAME, DATA_TYPE_SQL(TABLE_SCHEMA, TABLE_NAME, 'TABLE', DTD_IDENTIFIER)"
                    + " FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? ORDER BY ORDINAL_POSITION";

    private static final String SELECT_COMMENT =
            "SELECT REMARKS FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ?";

    private static final String SELECT_COLUMN_DEFAULTS =
            "SELECT COLUMN_NAME, COLUMN_DEFAULT FROM INFORMATION_SCHEMA.COLUMNS"
                    + " WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND COLUMN_DEFAULT IS NOT NULL";

    private static final String SELECT_PRIMARY_KEY = "SELECT K.COLUMN_NAME FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS C"
            + " JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE K USING (CONSTRAINT_SCHEMA, CONSTRAINT_NAME)"
            + " WHERE C.CONSTRAINT_TYPE = 'PRIMARY KEY' AND C.TABLE_SCHEMA = ? AND C.TABLE_NAME = ? ORDER BY K.ORDINAL_POSITION";

    private static final String SELECT_TRIGGER =
            "SELECT TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS WHERE TRIGGER_SCHEMA = ? AND TRIGGER_NAME = ?";

    private static final String SELECT_FOREIGN_KEYS =
            "SELECT DISTINCT C.TABLE_SCHEMA, C.TABLE_NAME, P.TABLE_SCHEMA, P.TABLE_NAME"
                    + " FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R"
                    + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS C ON C.CONSTRAINT_SCHEMA = R.CONSTRAINT_SCHEMA"
                    + " AND C.CONSTRAINT_NAME = R.CONSTRAINT_NAME"
                    + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS P ON P.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA"
                    + " AND P.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME WHERE UPPER(C.TABLE_SCHEMA) <> 'NEMCON'";

    /** H2 allows 256 characters in a name, and the image table prefixes each column name with OLD_ or NEW_. */
    private static final int COLUMN_NAME_LENGTH_MAX = 252;

    private final Connection connection;
    private final Map<String, TableInfo> tables = new LinkedHashMap<>();
    private final boolean undoLogInstalled;

    /** Whether the database stores unquoted identifiers in lower case. */
    private final boolean lowerCaseIdentifiers;

    /**
     * The definition of one application table.
     *
     * @param guardNumber the number in the names of its undo trigger and its image table; 0 if it is not guarded
     * @param columns the SQL type of each column, by column name
     */
    record TableInfo(
            String schema,
            String name,
            String tableType,
            int guardNumber,
            Map<String, String> columns,
            List<String> primaryKey) {

        String quotedName() {
            return H2Names.quoted(schema) + "." + H2Names.quoted(name);
        }

        /** Returns the table's name as users write it, without the default schema. */
        String displayName() {
            return schema.equalsIgnoreCase("PUBLIC") ? name : schema + "." + name;
        }

        List<Difference> installProblems() {
            if (!tableType.equals("BASE TABLE")) {
                return List.of(new Difference(
                        displayName(),
                        "is a " + tableType.toLowerCase(Locale.ROOT) + ", whose changes can't be undone in H2",
                        "leave it out"));
            }
            if (primaryKey.isEmpty()) {
                return List.of(new Difference(
                        displayName(),
                        "has no primary key, which undo needs to find a changed row",
                        "ALTER TABLE " + quotedName() + " ADD PRIMARY KEY (...)"));
            }
            return columns.keySet().stream()
                    .filter(column -> column.length() > COLUMN_NAME_LENGTH_MAX)
                    .map(column ->
                            new Difference(displayName(), "column " + column + " has too long a name", "rename it"))
                    .toList();
        }
    }

    H2Catalog(Connection connection) throws SQLException {
        this.connection = connection;
        this.lowerCaseIdentifiers = connection.getMetaData().storesLowerCaseIdentifiers();
        this.undoLogInstalled = !queryRows("SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES"
                        + " WHERE UPPER(TABLE_SCHEMA) = 'NEMCON' AND UPPER(TABLE_NAME) = 'GUARDED_TABLE'")
                .isEmpty();
        Map<String, Integer> numbers = new LinkedHashMap<>();
        if (undoLogInstalled) {
            for (List<String> row : queryRows("SELECT TABLE_SCHEMA, TABLE_NAME, NUMBER FROM NEMCON.GUARDED_TABLE")) {
                numbers.put(row.get(0) + "." + row.get(1), Integer.valueOf(row.get(2)));
            }
        }
        for (List<String> row : queryRows(SELECT_TABLES)) {
            String schema = row.get(0);
            String name = row.get(1);
            String tableType = row.get(3).equals("TABLE LINK") ? "LINKED TABLE" : row.get(2);
            tables.put(
                    schema + "." + name,
                    new TableInfo(
                            schema,
                            name,
                            tableType,
                            numbers.getOrDefault(schema + "." + name, 0),
                            columns(schema, name),
                            List.copyOf(Queries.texts(connection, SELECT_PRIMARY_KEY, schema, name))));
        }
    }

    private List<List<String>> queryRows(String query, Object... parameters) throws SQLException {
        return Queries.list(connection, query, H2Catalog::readRow, parameters);
    }

    private static List<String> readRow(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(String.valueOf(row.getString(i)));
        }
        return values;
    }

    /** Whether the database can load the undo trigger's class. An H2 server has its own class path. */
    static boolean canLoadTriggerClass(Connection connection) throws SQLException {
        String file = "classpath:" + GuardTrigger.class.getName().replace('.', '/') + ".class";
        try (PreparedStatement read = connection.prepareStatement("CALL LENGTH(FILE_READ(?))")) {
            read.setString(1, file);
            read.executeQuery().close();
            return true;
        } catch (SQLException e) {
            if (String.valueOf(e.getMessage()).contains(file)
                    || String.valueOf(e.getMessage()).contains("resource ")) {
                return false;
            }
            throw e;
        }
    }

    /** Converts an unquoted upper-case identifier to the case in which the catalog stores it. */
    private String toCatalogCase(String name) {
        return lowerCaseIdentifiers ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Returns the column names and types of the table's view of decided rows, or an empty map if there is no view. */
    Map<String, String> viewColumns(TableInfo table) throws SQLException {
        return columns(toCatalogCase(H2DecidedRowsView.SCHEMA), viewNameOf(table));
    }

    /** Whether the table has the view of decided rows that this build would create. */
    boolean hasCurrentView(TableInfo table) throws SQLException {
        return viewColumns(table).equals(table.columns())
                && queryRows(SELECT_COMMENT, toCatalogCase(H2DecidedRowsView.SCHEMA), viewNameOf(table))
                        .contains(List.of(H2DecidedRowsView.VERSION));
    }

    /** Returns the column names and types of the table that stores this table's row images. */
    Map<String, String> imageColumns(TableInfo table) throws SQLException {
        return columns(toCatalogCase("NEMCON"), toCatalogCase(H2UndoScript.IMAGE_TABLE_PREFIX + table.guardNumber()));
    }

    private Map<String, String> columns(String schema, String name) throws SQLException {
        return queryMap(SELECT_COLUMNS, schema, name);
    }

    /** Returns the SQL default expression of each column that has one. */
    Map<String, String> columnDefaults(TableInfo table) throws SQLException {
        return queryMap(SELECT_COLUMN_DEFAULTS, table.schema(), table.name());
    }

    private Map<String, String> queryMap(String query, String schema, String name) throws SQLException {
        Map<String, String> pairs = new LinkedHashMap<>();
        queryRows(query, schema, name).forEach(row -> pairs.put(row.get(0), row.get(1)));
        return pairs;
    }

    /**
     * Returns the name for the table's view of decided rows. This is the table's name, prefixed with its schema if that
     * is not PUBLIC and another table has the same name.
     */
    String viewNameOf(TableInfo table) {
        boolean nameIsUnique = tables.values().stream()
                .noneMatch(one -> !one.equals(table) && one.name().equals(table.name()));
        return nameIsUnique || table.schema().equalsIgnoreCase("PUBLIC")
                ? table.name()
                : table.schema() + "." + table.name();
    }

    boolean hasUndoTrigger(TableInfo table) throws SQLException {
        String trigger = toCatalogCase(H2UndoScript.TRIGGER_PREFIX + table.guardNumber());
        return Queries.finds(connection, SELECT_TRIGGER, table.schema(), trigger);
    }

    /** Returns the numbers of the tables that the undo log lists as guarded, but that have been dropped. */
    List<Integer> droppedTableNumbers() throws SQLException {
        if (!undoLogInstalled) {
            return List.of();
        }
        return queryRows("SELECT NUMBER FROM NEMCON.GUARDED_TABLE").stream()
                .map(row -> Integer.valueOf(row.get(0)))
                .filter(number -> tables.values().stream().noneMatch(one -> one.guardNumber() == number))
                .toList();
    }

    /** Returns the names of the undo log's SQL functions that are installed, in upper case. */
    List<String> installedFunctions() throws SQLException {
        return Queries.texts(
                connection,
                "SELECT UPPER(ROUTINE_NAME) FROM INFORMATION_SCHEMA.ROUTINES WHERE UPPER(ROUTINE_SCHEMA) = 'NEMCON'");
    }

    boolean isUndoLogInstalled() {
        return undoLogInstalled;
    }

    /** Whether the undo log has the id column that distinguishes it from other installations. */
    boolean hasUndoLogId() throws SQLException {
        return columns(toCatalogCase("NEMCON"), toCatalogCase("REDO")).containsKey(toCatalogCase("LOG_ID"));
    }

    List<TableInfo> guardedTables() {
        return tables.values().stream().filter(one -> one.guardNumber() > 0).toList();
    }

    int highestGuardNumber() {
        return guardedTables().stream().mapToInt(TableInfo::guardNumber).max().orElse(0);
    }

    /** Returns all base tables, and any other table that is already guarded. */
    List<TableInfo> guardableTables() {
        return tables.values().stream()
                .filter(one -> one.guardNumber() > 0 || one.tableType().equals("BASE TABLE"))
                .toList();
    }

    /**
     * Finds a table by its exact name, or by that name in the case of unquoted identifiers. Returns null if there is
     * none.
     */
    @Nullable
    TableInfo findTable(String givenName) {
        String publicPrefix = lowerCaseIdentifiers ? "public." : "PUBLIC.";
        String unquoted = givenName.replace("\"", "");
        for (String name : List.of(
                givenName,
                unquoted,
                lowerCaseIdentifiers ? unquoted.toLowerCase(Locale.ROOT) : unquoted.toUpperCase(Locale.ROOT))) {
            for (String full : List.of(name, publicPrefix + name)) {
                TableInfo found = tables.get(full);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /**
     * Returns a warning for each foreign key between a guarded and an unguarded table. An unguarded child row may refer
     * to a row that an undo deletes, and an unguarded parent row may be deleted before an undo restores its child.
     */
    List<String> foreignKeyWarnings(List<TableInfo> chosen) throws SQLException {
        List<String> guarded = tables.values().stream()
                .filter(one -> one.guardNumber() > 0 || chosen.contains(one))
                .map(one -> one.schema() + "." + one.name())
                .toList();
        List<String> notes = new ArrayList<>();
        for (List<String> row : queryRows(SELECT_FOREIGN_KEYS)) {
            String child = row.get(0) + "." + row.get(1);
            String parent = row.get(2) + "." + row.get(3);
            if (guarded.contains(child) != guarded.contains(parent)) {
                notes.add("table " + child + " refers to " + parent
                        + ", but undo mode is installed for only one of them, so the foreign key may keep an undo"
                        + " from completing; install it for both");
            }
        }
        return notes;
    }
}
