package io.nemcon.spring.boot.code;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Remembers a result for each method that an analysis has entered, and limits the depth of its calls. */
final class CallStack<K, V> {
    /** Limit of the nested calls that are followed. */
    static final int DEPTH_MAX = 60;

    private final Map<K, V> results = new HashMap<>();
    private int depth;

    /**
     * @param whileRunning the result of a recursive call
     * @throws IllegalStateException at the limit
     */
    V enter(K call, V whileRunning, Function<K, V> analysis) {
        V known = results.get(call);
        if (known != null) {
            return known;
        }
        if (depth == DEPTH_MAX) {
            throw new IllegalStateException("its calls are nested more than " + DEPTH_MAX + " deep");
        }
        results.put(call, whileRunning);
        depth++;
        V result;
        try {
            result = analysis.apply(call);
        } finally {
            depth--;
            results.remove(call);
        }
        results.put(call, result);
        return result;
    }
}
