package io.nemcon.xa.redo;

import io.nemcon.xa.redo.file.ChangedTable;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the foreign keys of a table into checks that the replay runs itself. The database's own checks are off during a
 * replay, because rows are written one by one in their original order.
 */
record ForeignKeys(TargetTable table, RedoDialect dialect) {

    /** A foreign key, with quoted names of its tables and columns. */
    private record ForeignKey(
            String name, String child, String parent, List<String> childColumns, List<String> parentColumns) {}

    static List<ConstraintCheck> checksFor(
            Connection connection, TargetTable table, ChangedTable loggedTable, RedoDialect dialect)
            throws SQLException {
        ForeignKeys keys = new ForeignKeys(table, dialect);
        DatabaseMetaData catalog = connection.getMetaData();
        String schema = loggedTable.schema().isEmpty() ? null : loggedTable.schema();
        String database = connection.getCatalog();
        List<ConstraintCheck> rules = new ArrayList<>();
        try (ResultSet rows = catalog.getImportedKeys(database, schema, loggedTable.name())) {
            keys.read(rows).forEach(key -> rules.add(keys.parentExistsCheck(key)));
        }
        try (ResultSet rows = catalog.getExportedKeys(database, schema, loggedTable.name())) {
            for (ForeignKey key : keys.read(rows)) {
                List<Integer> referred =
                        key.parentColumns().stream().map(table::positionOf).toList();
                if (!referred.contains(-1)) {
                    rules.add(keys.noOrphansCheck(key, referred));
                }
            }
        }
        return rules;
    }

    private List<ForeignKey> read(ResultSet rows) throws SQLException {
        Map<String, ForeignKey> keys = new LinkedHashMap<>();
        while (rows.next()) {
            String name = rows.getString("FK_NAME");
            String child = qualifiedName(rows.getString("FKTABLE_SCHEM"), rows.getString("FKTABLE_NAME"));
            String parent = qualifiedName(rows.getString("PKTABLE_SCHEM"), rows.getString("PKTABLE_NAME"));
            ForeignKey key = keys.computeIfAbsent(
                    child + " " + name,
                    none -> new ForeignKey(name, child, parent, new ArrayList<>(), new ArrayList<>()));
            key.childColumns().add(dialect.quoted(rows.getString("FKCOLUMN_NAME")));
            key.parentColumns().add(dialect.quoted(rows.getString("PKCOLUMN_NAME")));
        }
        return List.copyOf(keys.values());
    }

    private String qualifiedName(String schema, String table) {
        return (schema == null || schema.isEmpty() ? "" : dialect.quoted(schema) + ".") + dialect.quoted(table);
    }

    private ConstraintCheck parentExistsCheck(ForeignKey key) {
        List<Integer> keyPositions = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            if (table.columns().get(i).inPrimaryKey()) {
                keyPositions.add(i);
            }
        }
        return new ConstraintCheck(
                "foreign key " + key.name() + ": the row of " + key.parent() + " that it refers to is missing",
                selectOrphansSql(key)
                        + childConditionsSql(
                                keyPositions,
                                keyPositions.stream()
                                        .map(at -> table.columns().get(at).name())
                                        .toList()),
                keyPositions,
                key.childColumns().stream()
                        .map(table::positionOf)
                        .filter(at -> at >= 0)
                        .toList(),
                true);
    }

    private ConstraintCheck noOrphansCheck(ForeignKey key, List<Integer> referred) {
        return new ConstraintCheck(
                "foreign key " + key.name() + ": rows of " + key.child() + " still refer to this row",
                selectOrphansSql(key) + childConditionsSql(referred, key.childColumns()),
                referred,
                referred,
                false);
    }

    /** Returns a query that finds child rows whose parent is missing. */
    private static String selectOrphansSql(ForeignKey key) {
        StringBuilder sql = new StringBuilder(
                "select 1 from " + key.child() + " c where not exists (select 1 from " + key.parent() + " p where ");
        for (int i = 0; i < key.childColumns().size(); i++) {
            sql.append(i == 0 ? "" : " and ")
                    .append("p.")
                    .append(key.parentColumns().get(i))
                    .append(" = c.")
                    .append(key.childColumns().get(i));
        }
        sql.append(')');
        key.childColumns()
                .forEach(column -> sql.append(" and c.").append(column).append(" is not null"));
        return sql.toString();
    }

    private String childConditionsSql(List<Integer> positions, List<String> columns) {
        StringBuilder sql = new StringBuilder();
        for (int i = 0; i < positions.size(); i++) {
            sql.append(" and c.")
                    .append(columns.get(i))
                    .append(" = ")
                    .append(table.columns().get(positions.get(i)).parameterSql());
        }
        return sql.toString();
    }
}
