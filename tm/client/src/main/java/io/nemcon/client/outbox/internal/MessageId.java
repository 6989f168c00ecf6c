package io.nemcon.client.outbox.internal;

import java.util.UUID;

/**
 * Makes the ids of messages: UUIDs of version 7 (RFC 9562, 5.7). They begin with the time, so a receiver's index of the
 * ids that it knows grows at its end, and old ids can be deleted by a comparison.
 */
public final class MessageId {

    private static final int TIME_BITS = 48;
    private static final long VERSION = 0x7000L;
    private static final long VERSION_BITS = 0xF000L;
    private static final long RANDOM = 0x0FFFL;
    private static final long VARIANT = 0x8000_0000_0000_0000L;
    private static final long BEHIND_VARIANT = 0x3FFF_FFFF_FFFF_FFFFL;

    private MessageId() {}

    static String next(long timeMs, long random, long moreRandom) {
        return new UUID(
                        timeMs << (Long.SIZE - TIME_BITS) | VERSION | random & RANDOM,
                        VARIANT | moreRandom & BEHIND_VARIANT)
                .toString();
    }

    /** Returns when a message was sent. That is before its row's {@code written_at} if it was scheduled. */
    public static long sentAtMs(String id, long writtenAtMs) {
        try {
            long high = UUID.fromString(id).getMostSignificantBits();
            return (high & VERSION_BITS) == VERSION
                    ? Math.min(writtenAtMs, high >>> (Long.SIZE - TIME_BITS))
                    : writtenAtMs;
        } catch (IllegalArgumentException writtenByHand) {
            return writtenAtMs;
        }
    }
}
