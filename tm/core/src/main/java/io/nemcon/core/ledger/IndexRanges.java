package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.SessionId;
import java.util.TreeSet;

/**
 * Finds the incarnation in which a session was opened, from the session's id.
 *
 * <p>Log indexes are divided into ranges of 2^36. Each incarnation begins at the start of a range, so that it repeats
 * no id of an earlier one, and continues through as many ranges as it needs. Only the ranges that did <em>not</em>
 * begin an incarnation are stored. Most groups have none, and then this adds nothing to their snapshot or their hash.
 */
final class IndexRanges {

    private static final int RANGE_BITS = 36;

    /** The number of ranges whose ids fit into a positive {@code long}. */
    private static final int RANGES_MAX = (int) (Long.MAX_VALUE / Ledger.IDS_PER_ENTRY >>> RANGE_BITS) + 1;

    /**
     * The least distance between a backup and the first index of the group that is restored from it. The lost group may
     * have written this many entries after the backup: 80 days at 5,000 entries a second.
     */
    private static final long LOST_ENTRIES_MAX = 1L << RANGE_BITS - 1;

    /** The ranges that belong to the same incarnation as the range before them. */
    private final TreeSet<Long> continued = new TreeSet<>();

    /** Records that the log has advanced from one index to another within one incarnation. */
    void advance(long fromIndex, long toIndex) {
        for (long range = rangeOf(fromIndex) + 1; range <= rangeOf(toIndex); range++) {
            continued.add(range);
        }
    }

    /**
     * Begins a new incarnation after a backup that ends at this index, and returns the index at which it begins.
     *
     * @throws IllegalArgumentException if the new incarnation would have no ids
     */
    long beginIncarnation(long backupIndex) {
        long lostIndex = backupIndex + LOST_ENTRIES_MAX;
        long range = rangeOf(lostIndex) + 1;
        if (range >= RANGES_MAX) {
            throw new IllegalArgumentException("the backup ends at entry " + backupIndex + ", so limit rangesMax of "
                    + RANGES_MAX + " is reached and a restored group would have no ids left; form a new group");
        }
        advance(backupIndex, lostIndex);
        return range << RANGE_BITS;
    }

    /** Returns the number of incarnations that began after this session was opened, up to this index. */
    int incarnationsSince(SessionId session, long index) {
        long opened = rangeOf(session.index() / Ledger.IDS_PER_ENTRY);
        int continuedSince =
                continued.isEmpty() ? 0 : continued.tailSet(opened, false).size();
        return (int) (rangeOf(index) - opened) - continuedSince;
    }

    private static long rangeOf(long index) {
        return index >>> RANGE_BITS;
    }

    boolean isEmpty() {
        return continued.isEmpty();
    }

    /** Adds nothing to the hash while no range is stored. */
    void hashInto(StateHash hash) {
        continued.forEach(hash::add);
    }

    void writeTo(ByteWriter out) {
        out.writeVar(continued.size());
        continued.forEach(out::writeVar);
    }

    void readFrom(ByteReader in) {
        for (int left = in.readCount(RANGES_MAX); left > 0; left--) {
            continued.add(in.readVar());
        }
    }
}
