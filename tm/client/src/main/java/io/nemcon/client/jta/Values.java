package io.nemcon.client.jta;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values that libraries keep with one transaction (JTA 2.0, 3.6). They are cleared when the synchronizations have been
 * told of its end, so that nothing outlives the transaction. Thread-safe, for several threads may have one transaction.
 */
final class Values {

    /** Guarded by this; null while there is none. */
    private @Nullable Map<Object, @Nullable Object> values;

    private boolean cleared;

    /** Sets a value; false if the values are cleared. */
    synchronized boolean put(Object key, @Nullable Object value) {
        if (cleared) {
            return false;
        }
        if (values == null) {
            values = new HashMap<>();
        }
        values.put(key, value);
        return true;
    }

    @Nullable
    synchronized Object get(Object key) {
        return values == null ? null : values.get(key);
    }

    synchronized boolean isCleared() {
        return cleared;
    }

    synchronized void clear() {
        cleared = true;
        values = null;
    }
}
