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
 * The foreign keys of a table, as rules to check here. The database does not check them while changes are put back,
 * because rows come in their original order.
 */
final class ForeignKeys {

    private final TargetTable table;
    private final RedoDialect dialect;

    private ForeignKeys(TargetTable table, RedoDialect dialect) {
        this.table = table;
        this.dialect = dialect;
    }

    /** A foreign key, with quoted names of its tables and columns. */
    private record Key(String name, String child, String parent, List<String> from, List<String> to) {}

    static List<RowRule> of(Connection connection, TargetTable table, ChangedTable named, RedoDialect dialect)
            throws SQLException {
        ForeignKeys keys = new ForeignKeys(table, dialect);
        DatabaseMetaData catalog = connection.getMetaData();
        String schema = named.schema().isEmpty() ? null : named.schema();
        String database = connection.getCatalog();
        List<RowRule> rules = new ArrayList<>();
        try (ResultSet rows = catalog.getImportedKeys(database, schema, named.name())) {
            keys.read(rows).forEach(key -> rules.add(keys.parentIsThere(key)));
        }
        try (ResultSet rows = catalog.getExportedKeys(database, schema, named.name())) {
            for (Key key : keys.read(rows)) {
                List<Integer> referred =
                        key.to().stream().map(table::positionOf).toList();
                if (!referred.contains(-1)) {
                    rules.add(keys.noChildIsLeft(key, referred));
                }
            }
        }
        return rules;
    }

    private List<Key> read(ResultSet rows) throws SQLException {
        Map<String, Key> keys = new LinkedHashMap<>();
        while (rows.next()) {
            String name = rows.getString("FK_NAME");
            String child = name(rows.getString("FKTABLE_SCHEM"), rows.getString("FKTABLE_NAME"));
            String parent = name(rows.getString("PKTABLE_SCHEM"), rows.getString("PKTABLE_NAME"));
            Key key = keys.computeIfAbsent(
                    child + " " + name, none -> new Key(name, child, parent, new ArrayList<>(), new ArrayList<>()));
            key.from().add(dialect.quoted(rows.getString("FKCOLUMN_NAME")));
            key.to().add(dialect.quoted(rows.getString("PKCOLUMN_NAME")));
        }
        return List.copyOf(keys.values());
    }

    private String name(String schema, String table) {
        return (schema == null || schema.isEmpty() ? "" : dialect.quoted(schema) + ".") + dialect.quoted(table);
    }

    private RowRule parentIsThere(Key key) {
        List<Integer> own = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            if (table.columns().get(i).key()) {
                own.add(i);
            }
        }
        return new RowRule(
                "foreign key " + key.name() + ": the row of " + key.parent() + " that it refers to is missing",
                lonely(key)
                        + conditions(
                                own,
                                own.stream()
                                        .map(at -> table.columns().get(at).name())
                                        .toList()),
                own,
                key.from().stream().map(table::positionOf).filter(at -> at >= 0).toList(),
                true);
    }

    private RowRule noChildIsLeft(Key key, List<Integer> referred) {
        return new RowRule(
                "foreign key " + key.name() + ": rows of " + key.child() + " still refer to this row",
                lonely(key) + conditions(referred, key.from()),
                referred,
                referred,
                false);
    }

    /** Finds children whose parent is missing. */
    private static String lonely(Key key) {
        StringBuilder sql = new StringBuilder(
                "select 1 from " + key.child() + " c where not exists (select 1 from " + key.parent() + " p where ");
        for (int i = 0; i < key.from().size(); i++) {
            sql.append(i == 0 ? "" : " and ")
                    .append("p.")
                    .append(key.to().get(i))
                    .append(" = c.")
                    .append(key.from().get(i));
        }
        sql.append(')');
        key.from().forEach(column -> sql.append(" and c.").append(column).append(" is not null"));
        return sql.toString();
    }

    private String conditions(List<Integer> values, List<String> columns) {
        StringBuilder sql = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            sql.append(" and c.")
                    .append(columns.get(i))
                    .append(" = ")
                    .append(table.columns().get(values.get(i)).value());
        }
        return sql.toString();
    }
}
