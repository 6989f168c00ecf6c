package io.nemcon.torture.history;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a transaction on one list: an append, a read, or both in one. Immutable.
 *
 * @param list name of its database, a slash, and its number there
 * @param appended the element, which no other append ever uses; null if it only read
 * @param seen the elements before its own append; null if the answer never came
 */
public record ListOp(
        String list, @Nullable Long appended, @Nullable List<Long> seen) {

    private static final int FIELDS = 3;
    private static final String NOTHING = "-";
    private static final String SEPARATOR = ",";

    public ListOp {
        seen = seen == null ? null : List.copyOf(seen);
    }

    public static ListOp read(String list, List<Long> seen) {
        return new ListOp(list, null, seen);
    }

    public static ListOp append(String list, long element, @Nullable List<Long> seen) {
        return new ListOp(list, element, seen);
    }

    String text() {
        String message = seen == null ? NOTHING : elementsText(seen);
        return list + ":" + (appended == null ? NOTHING : appended) + ":" + message;
    }

    /** @throws IllegalArgumentException if the text has another form */
    static ListOp parse(String text) {
        String[] fields = text.split(":", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("not an operation on a list: " + text);
        }
        return new ListOp(
                fields[0],
                fields[1].equals(NOTHING) ? null : Long.valueOf(fields[1]),
                fields[2].equals(NOTHING) ? null : elements(fields[2]));
    }

    /** Formats elements as text, in the form that a database has too: an empty list is an empty text. */
    public static String elementsText(List<Long> elements) {
        return elements.stream().map(String::valueOf).collect(Collectors.joining(SEPARATOR));
    }

    /** @throws NumberFormatException if the text is no list of numbers */
    public static List<Long> elements(String text) {
        return text.isEmpty()
                ? List.of()
                : List.of(text.split(SEPARATOR, -1)).stream().map(Long::valueOf).toList();
    }
}
