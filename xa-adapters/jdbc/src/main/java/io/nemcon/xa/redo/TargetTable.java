package io.nemcon.xa.redo;

import io.nemcon.xa.redo.file.ChangedTable;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table as it is now, for changes to be put back into it.
 *
 * @param name quoted, with its schema
 * @param columns one for each value of a change, in their order
 */
public record TargetTable(String name, List<Column> columns) {

    public TargetTable {
        columns = List.copyOf(columns);
    }

    /**
     * The SQL that reads and writes one column.
     *
     * @param name quoted
     * @param text expression for its value as text, in the form of the redo log
     * @param value expression for the value that a parameter has as text
     * @param key whether it belongs to the primary key
     * @param fixed whether only an INSERT can set it, and no UPDATE
     * @param bytes whether the parameter of {@code value} is binary; the redo log has it as hexadecimal digits
     */
    public record Column(String name, String text, String value, boolean key, boolean fixed, boolean bytes) {

        /** Converts a text of the redo log to the parameter of {@code value}. */
        @Nullable
        Object parameter(@Nullable String written) {
            return bytes && written != null ? HexFormat.of().parseHex(written) : written;
        }
    }

    /** A table has changed too much for its rows to be put back. */
    public static final class UnfitTableException extends Exception {
        private static final long serialVersionUID = 1;

        public UnfitTableException(String message) {
            super(message);
        }
    }

    /** Returns the position of a column by its quoted name; -1 if a change has no value for it. */
    public int positionOf(String column) {
        return columns.stream().map(Column::name).toList().indexOf(column);
    }

    /**
     * Creates the table with the columns that a change has values for.
     *
     * @param found current columns by name; empty if there is no such table
     * @throws UnfitTableException if a column is missing, or there is no primary key that tells rows apart
     */
    public static TargetTable of(ChangedTable table, String name, Map<String, Column> found)
            throws UnfitTableException {
        if (found.isEmpty()) {
            throw new UnfitTableException("the table no longer exists");
        }
        List<Column> columns = new ArrayList<>();
        for (String column : table.columns()) {
            Column known = found.get(column);
            if (known == null) {
                throw new UnfitTableException("the table no longer has the column " + column);
            }
            columns.add(known);
        }
        if (columns.stream().noneMatch(Column::key)) {
            throw new UnfitTableException("the table has no primary key, so its rows can't be identified");
        }
        return new TargetTable(name, columns);
    }
}
