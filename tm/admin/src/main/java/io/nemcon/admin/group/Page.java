package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page of a long list.
 *
 * @param next where the next page begins, as the value of {@code after}; null if there is none
 * @param json the same page as it is written in JSON
 */
public record Page<T>(List<T> rows, @Nullable String next, Record json) {
    /** The end of each page in JSON. */
    public record More(
            @Doc("Whether there is another page.") boolean more,

            @Doc("The value to pass as 'after' to get the next page.") @Nullable
            String next) {}

    public Page {
        rows = List.copyOf(rows);
    }

    public static <T, J> Page<T> of(
            List<T> rows, @Nullable String next, Function<T, J> row, BiFunction<List<J>, More, Record> page) {
        return new Page<>(rows, next, page.apply(rows.stream().map(row).toList(), new More(next != null, next)));
    }
}
