package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of a long list.
 *
 * @param name of the list in JSON
 * @param next where the next page begins, as the value of {@code after}; null if there is none
 * @param element writes a row
 */
public record Page<T>(String name, List<T> rows, @Nullable String next, JsonText.Element<T> element) {

    public Page {
        rows = List.copyOf(rows);
    }

    public void fields(JsonGenerator json) throws IOException {
        JsonText.list(json, name, rows, element);
        JsonText.more(json, next);
    }
}
