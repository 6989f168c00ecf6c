package io.nemcon.xa.undo.proof;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * A type of column, with values that are hard on whoever copies or compares them.
 *
 * @param key whether rows can be told apart by it
 * @param shown an expression for a value's exact text, with {@code %s} for the column
 * @param values as SQL writes them; few, so that statements meet each other's rows
 */
record Kind(String sql, boolean key, String shown, List<String> values) {

    private static final int NUMBERS = 12;

    static Kind key(String sql, String shown, String... values) {
        return new Kind(sql, true, shown, List.of(values));
    }

    static Kind plain(String sql, String shown, String... values) {
        return new Kind(sql, false, shown, List.of(values));
    }

    static Kind number(String sql, String shown) {
        return new Kind(
                sql,
                true,
                shown,
                LongStream.rangeClosed(1, NUMBERS).mapToObj(Long::toString).toList());
    }

    boolean isNumber() {
        return values.size() == NUMBERS && values.get(0).equals("1");
    }

    String any(Random random) {
        return values.get(random.nextInt(values.size()));
    }
}
