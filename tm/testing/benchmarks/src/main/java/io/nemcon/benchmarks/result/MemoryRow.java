package io.nemcon.benchmarks.result;

import java.util.Locale;

/**
 * Memory that many locks or instances take in a server. Immutable.
 *
 * @param held locks or instances
 * @param liveHeapMiB more than without them, after a full collection, in the fullest server
 */
public record MemoryRow(String held, int count, String system, double liveHeapMiB) {

    @Override
    public String toString() {
        return "Live heap of a %s server for %s %s: %s MiB"
                .formatted(system, String.format(Locale.ROOT, "%,d", count), held, FigureTable.twoDigits(liveHeapMiB));
    }
}
