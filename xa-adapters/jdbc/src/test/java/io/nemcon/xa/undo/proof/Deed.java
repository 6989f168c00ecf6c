package io.nemcon.xa.undo.proof;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Something that an application does on its connection, and that can be done again on another. Prints as SQL. */
interface Deed {

    /** What the application sees of it, as text. */
    String on(Connection connection) throws SQLException;

    /** The same, with a refusal as text. */
    default String tried(Connection connection) {
        try {
            return on(connection);
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            return "refused with " + (state.equals("HY000") ? state + "/" + e.getErrorCode() : state);
        }
    }

    /**
     * How many rows a statement has changed. MariaDB's count for several tables hangs on how it ran the join, and those
     * of upserts on whether the row was written anew.
     */
    private static String count(String sql, int told) {
        boolean asItHappens =
                sql.contains(" join ") || sql.contains(" on duplicate key ") || sql.startsWith("replace ");
        return asItHappens ? "some" : Integer.toString(told);
    }

    /** One statement. */
    record Run(String sql) implements Deed {
        @Override
        public String on(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                if (statement.execute(sql)) {
                    return "rows";
                }
                return "changed " + count(sql, statement.getUpdateCount());
            }
        }

        @Override
        public String toString() {
            return sql + ";";
        }
    }

    /** Several statements in one message. */
    record Batch(List<String> statements) implements Deed {
        @Override
        public String on(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                for (String sql : statements) {
                    statement.addBatch(sql);
                }
                int[] counts = statement.executeBatch();
                List<String> told = new ArrayList<>();
                for (int i = 0; i < counts.length; i++) {
                    told.add(count(statements.get(i), counts[i]));
                }
                return "changed " + told;
            }
        }

        @Override
        public String toString() {
            return "-- a batch:\n  " + String.join(";\n  ", statements) + ";";
        }
    }

    /** One statement for many pairs of numbers. */
    record Prepared(String sql, List<int[]> values) implements Deed {
        @Override
        public String on(Connection connection) throws SQLException {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int[] pair : values) {
                    statement.setInt(1, pair[0]);
                    statement.setInt(2, pair[1]);
                    statement.addBatch();
                }
                return "changed " + Arrays.toString(statement.executeBatch());
            }
        }

        @Override
        public String toString() {
            return sql + "; -- for " + values.stream().map(Arrays::toString).toList();
        }
    }

    /** A savepoint with work behind it, that goes if one of it is refused, or in any case. */
    record Part(List<Deed> deeds, boolean takenBack) implements Deed {
        @Override
        public String on(Connection connection) throws SQLException {
            Savepoint savepoint = connection.setSavepoint();
            List<String> seen = new ArrayList<>();
            try {
                for (Deed deed : deeds) {
                    seen.add(deed.on(connection));
                }
            } catch (SQLException e) {
                connection.rollback(savepoint);
                return seen + ", then refused with " + e.getSQLState();
            }
            if (takenBack) {
                connection.rollback(savepoint);
            } else {
                connection.releaseSavepoint(savepoint);
            }
            return seen.toString();
        }

        @Override
        public String toString() {
            return "savepoint s;\n  "
                    + String.join("\n  ", deeds.stream().map(Object::toString).toList())
                    + (takenBack ? "\nrollback to savepoint s;" : "\nrelease savepoint s;");
        }
    }
}
