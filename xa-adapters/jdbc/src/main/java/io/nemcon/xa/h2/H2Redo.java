package io.nemcon.xa.h2;

import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.redo.TargetTable;
import io.nemcon.xa.redo.TargetTable.IncompatibleTableException;
import io.nemcon.xa.redo.file.ChangedTable;
import io.nemcon.xa.sql.Queries;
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
 * The redo log's SQL for H2. Replay refuses a table that has an application trigger, because H2 cannot disable triggers
 * for a session, so the trigger would repeat its work.
 */
final class H2Redo implements RedoDialect {

    private static final String EPOCH = "timestamp with time zone '1970-01-01 00:00:00+00'";

    /**
     * The number of low bits in column {@code seq} that count the changes within a branch. The higher bits hold the
     * branch's number.
     */
    private static final int CHANGE_INDEX_BITS = 20;

    private static final String SELECT_COLUMNS =
            "select column_name, upper(data_type), upper(identity_generation) = 'ALWAYS', exists (select 1"
                    + " from information_schema.table_constraints k join information_schema.key_column_usage u"
                    + " on u.constraint_schema = k.constraint_schema and u.constraint_name = k.constraint_name where k.constraint_type = 'PRIMARY KEY'"
                    + " and k.table_schema = c.table_schema and k.table_name = c.table_name and u.column_name = c.column_name)"
                    + " from information_schema.columns c where table_schema = ? and table_name = ? and is_generated = 'NEVER' order by ordinal_position";

    @Override
    public List<String> sessionSetUpSql() {
        return List.of();
    }

    @Override
    public String describeDatabaseSql() {
        return "select 'H2 ' || h2version() || ', ' || coalesce(database_path(), database())";
    }

    @Override
    public String nowMsSql() {
        return epochMsSql("current_timestamp");
    }

    @Override
    public String epochMsSql(String column) {
        return "datediff(millisecond, " + EPOCH + ", " + column + ")";
    }

    /** Also restricts the range of {@code seq}, because that is the only indexed column of an image table. */
    @Override
    public String imageFilterSql(List<String> numbers) {
        long first = numbers.stream().mapToLong(Long::parseLong).min().orElse(0);
        long last = numbers.stream().mapToLong(Long::parseLong).max().orElse(0);
        return "seq between " + (first << CHANGE_INDEX_BITS) + " and " + ((last + 1 << CHANGE_INDEX_BITS) - 1) + " and "
                + branchFilterSql(numbers);
    }

    @Override
    public String insertBranchSql() {
        return "insert into nemcon.branch (tx, state, since, shipped, images, gtrid, bqual, place, application)"
                + " values (next value for nemcon.number, 'C', current_timestamp, 1, 0, ?, ?, ?, ?)";
    }

    @Override
    public String commitBranchSql(byte[] gtrid, byte[] bqual) {
        HexFormat hex = HexFormat.of();
        return "call nemcon.settle(x'" + hex.formatHex(gtrid) + hex.formatHex(bqual) + "')";
    }

    /**
     * Disables foreign key checks. The setting is not transactional, and lasts at most until the database's process
     * ends.
     */
    @Override
    public List<String> beforeReplaySql() {
        return List.of("set referential_integrity false");
    }

    @Override
    public List<String> afterReplaySql() {
        return List.of("set referential_integrity true");
    }

    @Override
    public TargetTable readTargetTable(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException {
        Map<String, TargetTable.Column> columns = new HashMap<>();
        try (PreparedStatement statement = connection.prepareStatement(SELECT_COLUMNS)) {
            statement.setString(1, table.schema());
            statement.setString(2, table.name());
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    String name = rows.getString(1);
                    String type = rows.getString(2);
                    if (type.equals("ARRAY") || type.equals("ROW")) {
                        throw new IncompatibleTableException("its column " + name + " has the type " + type
                                + ", and such values can't be restored from the text in the redo log");
                    }
                    columns.put(
                            name,
                            new TargetTable.Column(
                                    quoted(name),
                                    asTextSql(quoted(name), type),
                                    type.equals("JSON") ? "? format json" : "?",
                                    rows.getBoolean(4),
                                    rows.getBoolean(3),
                                    isBinaryType(type)));
                }
            }
        }
        requireNoApplicationTriggers(connection, table);
        return TargetTable.of(table, quoted(table.schema()) + "." + quoted(table.name()), columns);
    }

    private static void requireNoApplicationTriggers(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException {
        String query = "select trigger_name from information_schema.triggers"
                + " where event_object_schema = ? and event_object_table = ? and java_class not like 'io.nemcon.%'";
        List<String> triggers = Queries.texts(connection, query, table.schema(), table.name());
        if (!triggers.isEmpty()) {
            throw new IncompatibleTableException("trigger " + triggers.getFirst()
                    + " would fire a second time during the replay: drop it, and recreate it"
                    + " when the replay is complete");
        }
    }

    private static boolean isBinaryType(String type) {
        return type.startsWith("BINARY") || type.equals("JAVA_OBJECT");
    }

    private static String asTextSql(String column, String type) {
        return isBinaryType(type) ? "rawtohex(" + column + ")" : "cast(" + column + " as varchar)";
    }

    /** Restarts the identity columns and the branch number sequence after the highest value in use. */
    @Override
    public List<String> advanceSequencesSql(Connection connection, Set<TargetTable> touched, long highestPrepareOrder)
            throws SQLException {
        List<String> statements = new ArrayList<>();
        for (TargetTable table : touched) {
            for (String column : identityColumnsToRestart(connection, table)) {
                long highest = highestValue(connection, table, column);
                statements.add("alter table " + table.name() + " alter column " + quoted(column) + " restart with "
                        + (highest + 1));
            }
        }
        long next = queryLong(connection, "select next value for nemcon.number");
        statements.add("alter sequence nemcon.number restart with " + (Math.max(next, highestPrepareOrder) + 1));
        return statements;
    }

    private List<String> identityColumnsToRestart(Connection connection, TargetTable table) throws SQLException {
        List<String> columns = new ArrayList<>();
        String query = "select column_name, identity_base from information_schema.columns"
                + " where '\"' || replace(table_schema, '\"', '\"\"') || '\".\"' || replace(table_name, '\"', '\"\"') || '\"' = ?"
                + " and is_identity = 'YES' and identity_increment > 0";
        Queries.RowAction addIfBehind = row -> {
            if (highestValue(connection, table, row.getString(1)) >= row.getLong(2)) {
                columns.add(row.getString(1));
            }
        };
        Queries.forEach(connection, query, addIfBehind, table.name());
        return columns;
    }

    private long highestValue(Connection connection, TargetTable table, String column) throws SQLException {
        return queryLong(connection, "select coalesce(max(" + quoted(column) + "), 0) from " + table.name());
    }

    private static long queryLong(Connection connection, String sql) throws SQLException {
        return Queries.single(connection, sql, row -> row.getLong(1));
    }

    @Override
    public List<ImageTable> imageTables(Connection connection) throws SQLException {
        List<ImageTable> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select table_schema, table_name, images from nemcon.guarded_table order by number");
                PreparedStatement columns = connection.prepareStatement(SELECT_COLUMNS)) {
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
                        before.add(asTextSql(quoted("OLD_" + name), column.getString(2)));
                        after.add(asTextSql(quoted("NEW_" + name), column.getString(2)));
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
}
