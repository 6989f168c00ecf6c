package io.nemcon.xa.handle;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A value for each physical connection of a pool, until the pool has dropped that connection. Every transaction reads
 * it and only a new connection changes it, so it is copied on write and read without a lock. Thread-safe.
 */
public final class ConnectionMap<V> {

    private static final class Entry extends WeakReference<Connection> {

        final int hash;
        final Object value;

        Entry(Connection physical, Object value) {
            super(physical);
            this.hash = System.identityHashCode(physical);
            this.value = value;
        }
    }

    /** Sorted by hash. */
    private volatile Entry[] entries = {};

    @SuppressWarnings("unchecked") // only put() adds values
    public @Nullable V get(Connection physical) {
        Entry[] all = entries;
        int hash = System.identityHashCode(physical);
        for (int at = firstWith(hash, all); at < all.length && all[at].hash == hash; at++) {
            if (all[at].refersTo(physical)) {
                return (V) all[at].value;
            }
        }
        return null;
    }

    private static int firstWith(int hash, Entry[] all) {
        int low = 0;
        int high = all.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all[middle].hash < hash) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public synchronized void put(Connection physical, V value) {
        Entry[] others = without(physical);
        Entry[] all = Arrays.copyOf(others, others.length + 1);
        all[others.length] = new Entry(physical, value);
        Arrays.sort(all, Comparator.comparingInt(entry -> entry.hash));
        entries = all;
    }

    public synchronized void remove(Connection physical) {
        entries = without(physical);
    }

    private Entry[] without(Connection physical) {
        return Arrays.stream(entries)
                .filter(entry -> !entry.refersTo(null) && !entry.refersTo(physical))
                .toArray(Entry[]::new);
    }
}
