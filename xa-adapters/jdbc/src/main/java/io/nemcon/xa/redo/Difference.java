package io.nemcon.xa.redo;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a change to one row can't be put back.
 *
 * @param table with its schema
 * @param key of the row, as {@code id=5}; empty if it is about the table
 * @param words the reason, as a sentence without its full stop
 * @param columns those whose values are not as the transaction had found them or, after the change, had left them
 */
public record Difference(String table, String key, String words, List<Column> columns) {

    public Difference {
        columns = List.copyOf(columns);
    }

    /**
     * A value that has changed since.
     *
     * @param found value that the transaction found
     * @param left value that it left
     * @param now value that is there now
     */
    public record Column(
            String name,
            @Nullable String found,
            @Nullable String left,
            @Nullable String now) {}

    @Override
    public String toString() {
        StringBuilder all = new StringBuilder(table);
        if (!key.isEmpty()) {
            all.append(' ').append(key);
        }
        all.append(": ").append(words);
        String before = ": ";
        for (Column column : columns) {
            all.append(before)
                    .append(column.name())
                    .append(" is ")
                    .append(shown(column.now()))
                    .append(", the transaction found ")
                    .append(shown(column.found()))
                    .append(" and left ")
                    .append(shown(column.left()));
            before = "; ";
        }
        return all.toString();
    }

    private static final int SHOWN_MAX = 60;

    /** Formats a value for people: in quotes, and cut if it is long. */
    public static String shown(@Nullable String value) {
        if (value == null) {
            return "null";
        }
        String line = value.replaceAll("\\s", " ");
        return line.length() <= SHOWN_MAX ? "'" + line + "'" : "'" + line.substring(0, SHOWN_MAX) + "...'";
    }
}
