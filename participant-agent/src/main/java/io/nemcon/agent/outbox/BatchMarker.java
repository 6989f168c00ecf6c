package io.nemcon.agent.outbox;

import java.util.HashMap;
import java.util.Map;

/**
 * Names the rows of one batch. The highest number would not do, because a lower one can commit later. Numbers alone would
 * not do either, because a restored database uses them again. So the text has, for each row, the distance from the previous
 * number and a hash of the id. Not thread-safe.
 */
final class BatchMarker {

    private static final int RADIX = Character.MAX_RADIX;

    private final StringBuilder text = new StringBuilder();
    private long lastSeq;

    /** Adds a row, unless the marker would become too long. Returns whether it did. */
    boolean add(WaitingMessage row) {
        String entry = Long.toString(row.seq() - lastSeq, RADIX) + ":"
                + hashOf(row.message().id()) + " ";
        if (text.length() + entry.length() > TransactionalTarget.MARKER_MAX) {
            return false;
        }
        text.append(entry);
        lastSeq = row.seq();
        return true;
    }

    static String hashOf(String id) {
        return Integer.toUnsignedString(id.hashCode(), RADIX);
    }

    /** Returns the hash of each row's id, by the row's number. */
    static Map<Long, String> parse(String text) {
        Map<Long, String> hashes = new HashMap<>();
        long seq = 0;
        for (String entry : text.isEmpty() ? new String[0] : text.split(" ")) {
            String[] parts = entry.split(":");
            seq += Long.parseLong(parts[0], RADIX);
            hashes.put(seq, parts[1]);
        }
        return hashes;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
