package io.nemcon.xa.postgresql.undo;

import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs catalog queries over one statement. */
record Sql(Statement statement) {

    /** Quotes a text as an SQL literal. */
    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    void run(String sql) throws SQLException {
        statement.execute(sql);
    }

    /** Returns the first column of the first row; null if there is no row. */
    @Nullable
    String text(String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    /** Returns the first column of each row. */
    List<String> texts(String query) throws SQLException {
        return rows(query, 1).stream().map(row -> row[0]).toList();
    }

    /** Returns all rows as text; no column may be null. */
    List<String[]> rows(String query, int columns) throws SQLException {
        List<String[]> found = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                String[] row = new String[columns];
                for (int i = 0; i < columns; i++) {
                    row[i] = rows.getString(i + 1);
                }
                found.add(row);
            }
        }
        return found;
    }

    /** Runs a query whose columns are purpose and statement. */
    List<Step> steps(String query) throws SQLException {
        return rows(query, 2).stream().map(row -> new Step(row[0], row[1])).toList();
    }

    /** Runs a query whose columns are table, words and remedy. */
    List<Difference> differences(String query) throws SQLException {
        return rows(query, 3).stream()
                .map(row -> new Difference(row[0], row[1], row[2]))
                .toList();
    }
}
