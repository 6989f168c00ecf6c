package io.nemcon.simulation.log;

import org.jspecify.annotations.Nullable;

/** The disk of a node: how many committed entries it has, and a snapshot in place of the first ones. */
final class Disk {

    /**
     * A snapshot of the state after some committed entries.
     *
     * @param entries the number of these entries
     */
    record Saved(int entries, long index, long term, byte[] bytes) {}

    @Nullable
    Saved snapshot;

    /** Number of committed entries that this node has, from the first. */
    int held;

    long term;
}
