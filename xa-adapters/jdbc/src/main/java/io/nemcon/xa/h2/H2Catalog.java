package io.nemcon.xa.h2;

import io.nemcon.xa.h2.undo.GuardTrigger;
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

/** The tables of an H2 database as its catalog has them, for whoever makes the undo log. Not thread-safe. */
final class H2Catalog {

    private static final String TABLES =
            "SELECT TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE, STORAGE_TYPE FROM INFORMATION_SCHEMA.TABLES"
                    + " WHERE UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG', 'NEMCON', 'NEMCON_SETTLED') AND TABLE_TYPE <> 'VIEW'"
                    + " ORDER BY TABLE_SCHEMA, TABLE_NAME";

    private static final String COLUMNS =
            "SELECT COLUMN_NAME, DATA_TYPE_SQL(TABLE_SCHEMA, TABLE_NAME, 'TABLE', DTD_IDENTIFIER)"
                    + " FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? ORDER BY ORDINAL_POSITION";

    private static final String DEFAULTS = "SELECT COLUMN_NAME, COLUMN_DEFAULT FROM INFORMATION_SCHEMA.COLUMNS"
            + " WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND COLUMN_DEFAULT IS NOT NULL";

    private static final String KEY = "SELECT K.COLUMN_NAME FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS C"
            + " JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE K USING (CONSTRAINT_SCHEMA, CONSTRAINT_NAME)"
            + " WHERE C.CONSTRAINT_TYPE = 'PRIMARY KEY' AND C.TABLE_SCHEMA = ? AND C.TABLE_NAME = ? ORDER BY K.ORDINAL_POSITION";

    private static final String TRIGGER =
            "SELECT TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS WHERE TRIGGER_SCHEMA = ? AND TRIGGER_NAME = ?";

    private static final String RELATIVES = "SELECT DISTINCT C.TABLE_SCHEMA, C.TABLE_NAME, P.TABLE_SCHEMA, P.TABLE_NAME"
            + " FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R"
            + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS C ON C.CONSTRAINT_SCHEMA = R.CONSTRAINT_SCHEMA"
            + " AND C.CONSTRAINT_NAME = R.CONSTRAINT_NAME"
            + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS P ON P.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA"
            + " AND P.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME WHERE UPPER(C.TABLE_SCHEMA) <> 'NEMCON'";

    /** H2 takes names up to this, and images put four characters before them. */
    private static final int NAME_MAX = 252;

    private final Connection connection;
    private final Map<String, Found> tables = new LinkedHashMap<>();
    private final boolean installed;

    /** Whether names without quotes are in lower case. */
    private final boolean lowerCase;

    /**
     * One table.
     *
     * @param number of its trigger and its images; 0 if it is not guarded
     * @param columns with their types
     */
    record Found(String schema, String name, String kind, int number, Map<String, String> columns, List<String> key) {

        String quoted() {
            return H2Names.quoted(schema) + "." + H2Names.quoted(name);
        }

        /** As users write it. */
        String message() {
            return schema.equalsIgnoreCase("PUBLIC") ? name : schema + "." + name;
        }

        List<Difference> refusals() {
            if (!kind.equals("BASE TABLE")) {
                return List.of(new Difference(
                        message(),
                        "is a " + kind.toLowerCase(Locale.ROOT) + ", whose changes can't be undone in H2",
                        "leave it out"));
            }
            if (key.isEmpty()) {
                return List.of(new Difference(
                        message(),
                        "has no primary key, which undo needs to find a changed row",
                        "ALTER TABLE " + quoted() + " ADD PRIMARY KEY (...)"));
            }
            return columns.keySet().stream()
                    .filter(column -> column.length() > NAME_MAX)
                    .map(column -> new Difference(message(), "column " + column + " has too long a name", "rename it"))
                    .toList();
        }
    }

    H2Catalog(Connection connection) throws SQLException {
        this.connection = connection;
        this.lowerCase = connection.getMetaData().storesLowerCaseIdentifiers();
        this.installed = !rows("SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES"
                        + " WHERE UPPER(TABLE_SCHEMA) = 'NEMCON' AND UPPER(TABLE_NAME) = 'GUARDED_TABLE'")
                .isEmpty();
        Map<String, Integer> numbers = new LinkedHashMap<>();
        if (installed) {
            for (List<String> row : rows("SELECT TABLE_SCHEMA, TABLE_NAME, NUMBER FROM NEMCON.GUARDED_TABLE")) {
                numbers.put(row.get(0) + "." + row.get(1), Integer.valueOf(row.get(2)));
            }
        }
        for (List<String> row : rows(TABLES)) {
            String schema = row.get(0);
            String name = row.get(1);
            String kind = row.get(3).equals("TABLE LINK") ? "LINKED TABLE" : row.get(2);
            tables.put(
                    schema + "." + name,
                    new Found(
                            schema,
                            name,
                            kind,
                            numbers.getOrDefault(schema + "." + name, 0),
                            columns(schema, name),
                            rows(KEY, schema, name).stream()
                                    .map(one -> one.get(0))
                                    .toList()));
        }
    }

    private List<List<String>> rows(String query, String... parameters) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setString(i + 1, parameters[i]);
            }
            List<List<String>> found = new ArrayList<>();
            try (ResultSet rows = select.executeQuery()) {
                int width = rows.getMetaData().getColumnCount();
                while (rows.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= width; i++) {
                        row.add(String.valueOf(rows.getString(i)));
                    }
                    found.add(row);
                }
            }
            return found;
        }
    }

    /** Whether the database can load the trigger: a server has a class path of its own. */
    static boolean hasClass(Connection connection) throws SQLException {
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

    /** A name that was written without quotes, as the catalog has it. */
    private String own(String name) {
        return lowerCase ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Columns of a table's view, with types; empty if there is none. */
    Map<String, String> viewColumns(Found table) throws SQLException {
        return columns(own(H2SettledView.SCHEMA), viewOf(table));
    }

    /** Columns of a table's images, with types. */
    Map<String, String> imageColumns(Found table) throws SQLException {
        return columns(own("NEMCON"), own(H2UndoScript.IMAGES + table.number()));
    }

    private Map<String, String> columns(String schema, String name) throws SQLException {
        return pairs(COLUMNS, schema, name);
    }

    /** The values that columns have where none is given, as SQL. */
    Map<String, String> defaults(Found table) throws SQLException {
        return pairs(DEFAULTS, table.schema(), table.name());
    }

    private Map<String, String> pairs(String query, String schema, String name) throws SQLException {
        Map<String, String> pairs = new LinkedHashMap<>();
        rows(query, schema, name).forEach(row -> pairs.put(row.get(0), row.get(1)));
        return pairs;
    }

    /** As the table is called; with its schema where another one is called so too. */
    String viewOf(Found table) {
        boolean alone = tables.values().stream()
                .noneMatch(one -> !one.equals(table) && one.name().equals(table.name()));
        return alone || table.schema().equalsIgnoreCase("PUBLIC") ? table.name() : table.schema() + "." + table.name();
    }

    boolean hasTrigger(Found table) throws SQLException {
        return !rows(TRIGGER, table.schema(), own(H2UndoScript.TRIGGER + table.number()))
                .isEmpty();
    }

    /** Numbers of guarded tables that are gone. */
    List<Integer> gone() throws SQLException {
        if (!installed) {
            return List.of();
        }
        return rows("SELECT NUMBER FROM NEMCON.GUARDED_TABLE").stream()
                .map(row -> Integer.valueOf(row.get(0)))
                .filter(number -> tables.values().stream().noneMatch(one -> one.number() == number))
                .toList();
    }

    /** The undo log's own, in capitals. */
    List<String> functions() throws SQLException {
        return rows(
                        "SELECT UPPER(ROUTINE_NAME) FROM INFORMATION_SCHEMA.ROUTINES WHERE UPPER(ROUTINE_SCHEMA) = 'NEMCON'")
                .stream()
                .map(row -> row.get(0))
                .toList();
    }

    boolean isInstalled() {
        return installed;
    }

    /** Whether the undo log has what tells it from others. */
    boolean isIdentified() throws SQLException {
        return columns(own("NEMCON"), own("REDO")).containsKey(own("LOG_ID"));
    }

    List<Found> guarded() {
        return tables.values().stream().filter(one -> one.number() > 0).toList();
    }

    int highestNumber() {
        return guarded().stream().mapToInt(Found::number).max().orElse(0);
    }

    /** All that can be guarded, and those that are already. */
    List<Found> all() {
        return tables.values().stream()
                .filter(one -> one.number() > 0 || one.kind().equals("BASE TABLE"))
                .toList();
    }

    /** Exactly as written, or as H2 has names that are not quoted. */
    @Nullable
    Found find(String written) {
        String publicOnes = lowerCase ? "public." : "PUBLIC.";
        String plain = written.replace("\"", "");
        for (String name :
                List.of(written, plain, lowerCase ? plain.toLowerCase(Locale.ROOT) : plain.toUpperCase(Locale.ROOT))) {
            for (String full : List.of(name, publicOnes + name)) {
                Found found = tables.get(full);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /**
     * An unguarded child may refer to what an undo takes away, and an unguarded parent may go before it brings a child
     * back.
     */
    List<String> unguardedRelatives(List<Found> chosen) throws SQLException {
        List<String> guarded = tables.values().stream()
                .filter(one -> one.number() > 0 || chosen.contains(one))
                .map(one -> one.schema() + "." + one.name())
                .toList();
        List<String> notes = new ArrayList<>();
        for (List<String> row : rows(RELATIVES)) {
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
