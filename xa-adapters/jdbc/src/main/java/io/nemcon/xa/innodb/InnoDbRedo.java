package io.nemcon.xa.innodb;

import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.undo.sql.BranchNumbers;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.redo.RedoDialect.ImageTable;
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
 * The redo log in MariaDB and MySQL. The undo log is in the same database as the tables. A table with a trigger of the
 * application is refused: the server can't turn triggers off, so it would do its work a second time.
 */
record InnoDbRedo(BranchNumbers numbers) implements RedoDialect {

    private static final Set<String> BYTES = Set.of(
            "binary",
            "varbinary",
            "tinyblob",
            "blob",
            "mediumblob",
            "longblob",
            "geometry",
            "point",
            "linestring",
            "polygon",
            "multipoint",
            "multilinestring",
            "multipolygon",
            "geometrycollection");

    /** Columns of a table, without generated ones and without Nemcon's own, which says who wrote a row. */
    private static final String COLUMNS =
            "select column_name, lower(data_type), column_key = 'PRI' from information_schema.columns"
                    + " where table_schema = database() and table_name = ? and ifnull(generation_expression, '') = '' and column_name <> 'nemcon_tx'"
                    + " order by ordinal_position";

    /**
     * Columns of an image table, by the name of the captured column. If that had to be shortened, it is in the comment.
     */
    private static final String IMAGE_COLUMNS =
            "select if(column_comment = '', substring(column_name, 5), column_comment), substring(column_name, 5)"
                    + " from information_schema.columns where table_schema = database() and table_name = ? and column_name like 'old\\_%'";

    @Override
    public RedoDialect forServer(Connection connection) throws SQLException {
        return ServerKind.isMySql(connection) ? new InnoDbRedo(BranchNumbers.AUTO_INCREMENT) : this;
    }

    @Override
    public List<String> sessionSetUpSql() {
        return List.of("set time_zone = '+00:00', foreign_key_checks = 0,"
                + " sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'");
    }

    @Override
    public String describeDatabaseSql() {
        return "select concat(if(version() like '%MariaDB%', 'MariaDB ', 'MySQL '),"
                + " substring_index(version(), '-', 1), ', database ', database())";
    }

    @Override
    public String undoLogTableName(String table) {
        return "nemcon_" + table;
    }

    /** The server's default engine may have no transactions. */
    @Override
    public List<String> afterCreateTableSql(String tableName) {
        return List.of("alter table " + tableName + " engine = InnoDB");
    }

    @Override
    public String nowMsSql() {
        return "cast(unix_timestamp(sysdate(3)) * 1000 as signed)";
    }

    /** Times are stored in this form. */
    @Override
    public String epochMsSql(String column) {
        return column;
    }

    @Override
    public String insertBranchSql() {
        return "insert into nemcon_branch (tx, state, since, shipped, gtrid, bqual, place, application)" + " values ("
                + numbers.unique() + ", 'C', " + nowMsSql() + ", 1, ?, ?, ?, ?)";
    }

    @Override
    public String commitBranchSql(byte[] gtrid, byte[] bqual) {
        HexFormat hex = HexFormat.of();
        return "call nemcon_commit(x'" + hex.formatHex(gtrid) + hex.formatHex(bqual) + "')";
    }

    @Override
    public String selectShippedBranchSql(String gtrid, String bqual) {
        return "select 1 from nemcon_branches where gtrid = " + gtrid + " and bqual = " + bqual + " and shipped > 0";
    }

    /** Compares bytes, so that the collation has no influence. */
    @Override
    public String identicalTextSql(String text) {
        return "binary " + text + " <=> binary ?";
    }

    @Override
    public String overridingClause() {
        return "";
    }

    @Override
    public TargetTable readTargetTable(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException {
        Map<String, TargetTable.Column> columns = new HashMap<>();
        Queries.RowAction addColumn = row -> {
            String name = quoted(row.getString(1));
            String type = row.getString(2);
            String parameter = type.equals("bit") ? "cast(? as unsigned)" : "?";
            columns.put(
                    row.getString(1),
                    new TargetTable.Column(
                            name, text(name, type), parameter, row.getBoolean(3), false, BYTES.contains(type)));
        };
        Queries.forEach(connection, COLUMNS, addColumn, table.name());
        refuseTriggers(connection, table);
        return TargetTable.of(table, quoted(table.name()), columns);
    }

    private static void refuseTriggers(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException {
        String query = "select trigger_name from information_schema.triggers"
                + " where event_object_schema = database() and event_object_table = ? and trigger_name not like 'nemcon\\_%'"
                + " order by trigger_name";
        List<String> names = Queries.texts(connection, query, table.name());
        if (!names.isEmpty()) {
            throw new IncompatibleTableException("trigger " + String.join(" and trigger ", names)
                    + " would fire again during the replay and repeat its effects: drop it, recreate it after"
                    + " the replay, and then run nemcon undo install");
        }
    }

    /** A FLOAT is read as DOUBLE, since the server rounds the text of a FLOAT. */
    private static String text(String column, String type) {
        if (BYTES.contains(type)) {
            return "lower(hex(" + column + "))";
        }
        String value = switch (type) {
            case "bit" -> column + " + 0";
            case "float" -> "cast(" + column + " as double)";
            default -> column;
        };
        return "cast(" + value + " as char character set utf8mb4)";
    }

    /**
     * Sets the numbers of branches only: those of AUTO_INCREMENT columns continue after the highest value by
     * themselves.
     */
    @Override
    public List<String> advanceSequencesSql(Connection connection, Set<TargetTable> touched, long place) {
        return numbers.raiseTo(place);
    }

    @Override
    public List<ImageTable> imageTables(Connection connection) throws SQLException {
        List<ImageTable> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("select name, image from nemcon_guarded_table order by number");
                PreparedStatement columns = connection.prepareStatement(COLUMNS);
                PreparedStatement images = connection.prepareStatement(IMAGE_COLUMNS)) {
            while (rows.next()) {
                Map<String, String> kept = new HashMap<>();
                images.setString(1, rows.getString(2));
                try (ResultSet column = images.executeQuery()) {
                    while (column.next()) {
                        kept.put(column.getString(1), column.getString(2));
                    }
                }
                List<String> names = new ArrayList<>();
                List<String> before = new ArrayList<>();
                List<String> after = new ArrayList<>();
                columns.setString(1, rows.getString(1));
                try (ResultSet column = columns.executeQuery()) {
                    while (column.next()) {
                        String as = kept.get(column.getString(1));
                        if (as != null) {
                            names.add(column.getString(1));
                            before.add(text(quoted("old_" + as), column.getString(2)));
                            after.add(text(quoted("new_" + as), column.getString(2)));
                        }
                    }
                }
                tables.add(new ImageTable(
                        new ChangedTable("", rows.getString(1), names), quoted(rows.getString(2)), before, after));
            }
        }
        return tables;
    }

    @Override
    public String quoted(String name) {
        return '`' + name.replace("`", "``") + '`';
    }
}
