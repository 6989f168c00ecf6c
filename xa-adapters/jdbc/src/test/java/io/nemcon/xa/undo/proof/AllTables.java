package io.nemcon.xa.undo.proof;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads all tables of a user, whatever they are, as the driver shows them. */
final class AllTables {

    private static final Set<Integer> BYTES =
            Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT);

    private AllTables() {}

    /** Tables of the connection's own schema, but for those of undo mode. */
    static Contents of(Connection connection) throws SQLException {
        Map<String, List<String>> all = new LinkedHashMap<>();
        String quote = connection.getMetaData().getIdentifierQuoteString();
        for (String name : names(connection)) {
            try (Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery(
                            "select * from " + quote + name.replace(quote, quote + quote) + quote)) {
                all.put(name, rows(found));
            }
        }
        return new Contents(all);
    }

    private static List<String> names(Connection connection) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet tables = connection
                .getMetaData()
                .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {
                    "TABLE", "BASE TABLE", "PARTITIONED TABLE"
                })) {
            while (tables.next()) {
                String name = tables.getString("TABLE_NAME");
                if (!name.startsWith("nemcon_")) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private static List<String> rows(ResultSet found) throws SQLException {
        ResultSetMetaData columns = found.getMetaData();
        List<String> rows = new ArrayList<>();
        while (found.next()) {
            StringBuilder row = new StringBuilder();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                row.append(i == 1 ? "" : ", ").append(columns.getColumnName(i)).append('=');
                if (BYTES.contains(columns.getColumnType(i))) {
                    byte[] bytes = found.getBytes(i);
                    row.append(bytes == null ? null : HexFormat.of().formatHex(bytes));
                } else {
                    row.append(found.getString(i));
                }
            }
            rows.add(row.toString());
        }
        Collections.sort(rows);
        return rows;
    }
}
