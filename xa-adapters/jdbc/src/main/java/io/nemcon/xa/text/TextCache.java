package io.nemcon.xa.text;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the texts that were read last, because applications run the same statements in each transaction. Each text has one
 * slot, which the newest text takes. Thread-safe.
 */
final class TextCache {

    static final int SLOTS = 1_024;

    /** Longer texts are read each time, so that little memory is held. */
    static final int LENGTH_MAX = 8_192;

    private final AtomicReferenceArray<@Nullable SqlText> texts = new AtomicReferenceArray<>(SLOTS);

    SqlText get(String sql, SqlDialect dialect) {
        if (sql.length() > LENGTH_MAX) {
            return SqlText.read(sql, dialect);
        }
        int slot = (sql.hashCode() + dialect.ordinal()) & (SLOTS - 1);
        SqlText text = texts.get(slot);
        if (text == null || text.tokens().dialect() != dialect || !text.sql().equals(sql)) {
            text = SqlText.read(sql, dialect);
            texts.set(slot, text);
        }
        return text;
    }
}
