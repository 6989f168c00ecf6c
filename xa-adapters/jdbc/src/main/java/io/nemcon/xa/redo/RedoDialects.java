package io.nemcon.xa.redo;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The dialects of all databases that a redo log can be kept for. */
final class RedoDialects {

    private static final List<RedoDialect> ALL = List.of(new PostgresRedo(), new H2Redo(), new MariaDbRedo());

    private RedoDialects() {}

    /** Returns the dialect for a URL; null if there is none. */
    static @Nullable RedoDialect of(String url) {
        return ALL.stream().filter(one -> one.accepts(url)).findFirst().orElse(null);
    }
}
