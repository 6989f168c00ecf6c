package io.nemcon.client.transaction;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that libraries store with one transaction (JTA 2.0, 3.6). They are cleared after {@code afterCompletion},
 * so that nothing outlives the transaction. Thread-safe, because several threads may share a transaction.
 */
public final class TransactionScopedValues {

    /** The stored values; null while there are none. Guarded by this. */
    private @Nullable Map<Object, @Nullable Object> values;

    private boolean cleared;

    /** Sets a value; false if the values are cleared. */
    public synchronized boolean put(Object key, @Nullable Object value) {
        if (cleared) {
            return false;
        }
        if (values == null) {
            values = new HashMap<>();
        }
        values.put(key, value);
        return true;
    }

    public @Nullable synchronized Object get(Object key) {
        return values == null ? null : values.get(key);
    }

    public synchronized boolean isCleared() {
        return cleared;
    }

    public synchronized void clear() {
        cleared = true;
        values = null;
    }
}
