package io.nemcon.xa.handle;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what the SQL of prepared statements shows. Applications prepare the same texts in each transaction, and a
 * query is read to its end to find out that it only reads. Each text has one place, which the newest one takes.
 * Thread-safe.
 */
final class PreparedTexts {

    static final int PLACES = 512;

    /** Longer texts are read each time, so that little memory is held. */
    static final int LENGTH_MAX = 8_192;

    private static final AtomicReferenceArray<@Nullable SqlText> KNOWN = new AtomicReferenceArray<>(PLACES);

    private PreparedTexts() {}

    /** Returns the same as {@link SqlText#of}. */
    static SqlText of(String sql) {
        if (sql.length() > LENGTH_MAX) {
            return SqlText.of(sql);
        }
        int place = Math.floorMod(sql.hashCode(), PLACES);
        SqlText text = KNOWN.get(place);
        if (text == null || !text.sql().equals(sql)) {
            text = SqlText.of(sql);
            KNOWN.set(place, text);
        }
        return text;
    }
}
