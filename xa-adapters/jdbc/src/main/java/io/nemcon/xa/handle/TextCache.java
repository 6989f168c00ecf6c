package io.nemcon.xa.handle;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches a function of SQL text, because applications run the same statements in each transaction. Each text has one
 * slot, which the newest text takes. Thread-safe.
 */
public final class TextCache<T> {

    static final int SLOTS = 512;

    /** Longer texts are analyzed each time, so that little memory is held. */
    static final int LENGTH_MAX = 8_192;

    private record Entry<T>(String sql, T value) {}

    private final AtomicReferenceArray<@Nullable Entry<T>> entries = new AtomicReferenceArray<>(SLOTS);
    private final Function<String, T> analysis;

    public TextCache(Function<String, T> analysis) {
        this.analysis = analysis;
    }

    public T get(String sql) {
        if (sql.length() > LENGTH_MAX) {
            return analysis.apply(sql);
        }
        int slot = sql.hashCode() & (SLOTS - 1);
        Entry<T> entry = entries.get(slot);
        if (entry == null || !entry.sql().equals(sql)) {
            entry = new Entry<>(sql, analysis.apply(sql));
            entries.set(slot, entry);
        }
        return entry.value();
    }
}
