package io.nemcon.xa.h2;

import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.redo.TargetTable;
import io.nemcon.xa.redo.TargetTable.UnfitTableException;
import io.nemcon.xa.redo.file.ChangedTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The redo log in H2. A table with a trigger of the application is refused: H2 can't turn triggers off for a session,
 * so it would do its work a second time.
 */
final class H2Redo implements RedoDialect {

    private static final String EPOCH = "timestamp with time zone '1970-01-01 00:00:00+00'";

    /** Bits of {@code seq} that number the changes of a branch. The higher ones are the branch's number. */
    private static final int CHANGE_BITS = 20;

    private static final String COLUMNS =
            "select column_name, upper(data_type), upper(identity_generation) = 'ALWAYS', exists (select 1"
                    + " from information_schema.table_constraints k join information_schema.key_column_usage u"
                    + " on u.constraint_schema = k.constraint_schema and u.constraint_name = k.constraint_name where k.constraint_type = 'PRIMARY KEY'"
                    + " and k.table_schema = c.table_schema and k.table_name = c.table_name and u.column_name = c.column_name)"
                    + " from information_schema.columns c where table_schema = ? and table_name = ? and is_generated = 'NEVER' order by ordinal_position";

    @Override
    public List<String> setUp() {
        return List.of();
    }

    @Override
    public String database() {
        return "select 'H2 ' || h2version() || ', ' || coalesce(database_path(), database())";
    }

    @Override
    public String own(String table) {
        return "nemcon." + table;
    }

    @Override
    public String nowMs() {
        return ms("current_timestamp");
    }

    @Override
    public String ms(String column) {
        return "datediff(millisecond, " + EPOCH + ", " + column + ")";
    }

    @Override
    public String isOneOf(List<String> numbers) {
        return "tx in (" + String.join(", ", numbers) + ")";
    }

    /** Adds the range of {@code seq}, since only that column has an index. */
    @Override
    public String changedByOneOf(List<String> numbers) {
        long first = numbers.stream().mapToLong(Long::parseLong).min().orElse(0);
        long last = numbers.stream().mapToLong(Long::parseLong).max().orElse(0);
        return "seq between " + (first << CHANGE_BITS) + " and " + ((last + 1 << CHANGE_BITS) - 1) + " and "
                + isOneOf(numbers);
    }

    @Override
    public String bytes(byte[] value) {
        return "x'" + HexFormat.of().formatHex(value) + "'";
    }

    @Override
    public String insertBranch() {
        return "insert into nemcon.branch (tx, state, since, shipped, images, gtrid, bqual, place, application)"
                + " values (next value for nemcon.number, 'C', current_timestamp, 1, 0, ?, ?, ?, ?)";
    }

    @Override
    public String commitBranch(byte[] gtrid, byte[] bqual) {
        HexFormat hex = HexFormat.of();
        return "call nemcon.settle(x'" + hex.formatHex(gtrid) + hex.formatHex(bqual) + "')";
    }

    @Override
    public String isSame(String text) {
        return text + " is not distinct from ?";
    }

    @Override
    public String overriding() {
        return " overriding system value";
    }

    @Override
    public List<String> begin() {
        return List.of();
    }

    /** This setting belongs to no transaction. It ends with the database's process at the latest. */
    @Override
    public List<String> beginRun() {
        return List.of("set referential_integrity false");
    }

    @Override
    public List<String> endRun() {
        return List.of("set referential_integrity true");
    }

    @Override
    public TargetTable target(Connection connection, ChangedTable table) throws SQLException, UnfitTableException {
        Map<String, TargetTable.Column> columns = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(COLUMNS)) {
            statement.setString(1, table.schema());
            statement.setString(2, table.name());
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    String name = rows.getString(1);
                    String type = rows.getString(2);
                    if (type.equals("ARRAY") || type.equals("ROW")) {
                        throw new UnfitTableException("its column " + name + " is an " + type
                                + ", and such values can't be restored from the text in the redo log");
                    }
                    columns.put(
                            name,
                            new TargetTable.Column(
                                    quoted(name),
                                    text(quoted(name), type),
                                    type.equals("JSON") ? "? format json" : "?",
                                    rows.getBoolean(4),
                                    rows.getBoolean(3),
                                    isBytes(type)));
                }
            }
        }
        refuseTriggers(connection, table);
        return TargetTable.of(table, quoted(table.schema()) + "." + quoted(table.name()), columns);
    }

    private static void refuseTriggers(Connection connection, ChangedTable table)
            throws SQLException, UnfitTableException {
        try (PreparedStatement statement = connection.prepareStatement(
                "select trigger_name from information_schema.triggers"
                        + " where event_object_schema = ? and event_object_table = ? and java_class not like 'io.nemcon.%'")) {
            statement.setString(1, table.schema());
            statement.setString(2, table.name());
            try (ResultSet rows = statement.executeQuery()) {
                if (rows.next()) {
                    throw new UnfitTableException("trigger " + rows.getString(1)
                            + " would fire a second time during the replay: drop it, and recreate it"
                            + " when the replay is complete");
                }
            }
        }
    }

    private static boolean isBytes(String type) {
        return type.startsWith("BINARY") || type.equals("JAVA_OBJECT");
    }

    private static String text(String column, String type) {
        return isBytes(type) ? "rawtohex(" + column + ")" : "cast(" + column + " as varchar)";
    }

    /** Restarts identity columns, and the numbers of branches, after the highest number in use. */
    @Override
    public List<String> end(Connection connection, Set<TargetTable> touched, long place) throws SQLException {
        List<String> statements = new ArrayList<>();
        for (TargetTable table : touched) {
            for (String column : numbered(connection, table)) {
                long highest = ask(connection, "select coalesce(max(" + quoted(column) + "), 0) from " + table.name());
                statements.add("alter table " + table.name() + " alter column " + quoted(column) + " restart with "
                        + (highest + 1));
            }
        }
        long next = ask(connection, "select next value for nemcon.number");
        statements.add("alter sequence nemcon.number restart with " + (Math.max(next, place) + 1));
        return statements;
    }

    private List<String> numbered(Connection connection, TargetTable table) throws SQLException {
        List<String> columns = new ArrayList<>();
        try (PreparedStatement statement =
                connection.prepareStatement("select column_name, identity_base from information_schema.columns"
                        + " where '\"' || replace(table_schema, '\"', '\"\"') || '\".\"' || replace(table_name, '\"', '\"\"') || '\"' = ?"
                        + " and is_identity = 'YES' and identity_increment > 0")) {
            statement.setString(1, table.name());
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    long given = rows.getLong(2);
                    if (ask(
                                    connection,
                                    "select coalesce(max(" + quoted(rows.getString(1)) + "), 0) from " + table.name())
                            >= given) {
                        columns.add(rows.getString(1));
                    }
                }
            }
        }
        return columns;
    }

    private static long ask(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    @Override
    public List<ImageTable> imageTables(Connection connection) throws SQLException {
        List<ImageTable> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select table_schema, table_name, images from nemcon.guarded_table order by number");
                PreparedStatement columns = connection.prepareStatement(COLUMNS)) {
            while (rows.next()) {
                List<String> names = new ArrayList<>();
                List<String> before = new ArrayList<>();
                List<String> after = new ArrayList<>();
                columns.setString(1, rows.getString(1));
                columns.setString(2, rows.getString(2));
                try (ResultSet column = columns.executeQuery()) {
                    while (column.next()) {
                        String name = column.getString(1);
                        names.add(name);
                        before.add(text(quoted("OLD_" + name), column.getString(2)));
                        after.add(text(quoted("NEW_" + name), column.getString(2)));
                    }
                }
                tables.add(new ImageTable(
                        new ChangedTable(rows.getString(1), rows.getString(2), names),
                        "nemcon." + rows.getString(3),
                        before,
                        after));
            }
        }
        return tables;
    }

    @Override
    public String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
