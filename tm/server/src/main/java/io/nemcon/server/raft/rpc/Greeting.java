package io.nemcon.server.raft.rpc;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The first request on a connection. The caller sends its group and the incarnation that it expects of the other node
 * (see {@link LifeBook}). The answer has the real life, and the latest version of the ledger that the other node knows.
 *
 * @param expectedIncarnation 0 if the caller does not know it
 * @param group the caller's group
 */
record Greeting(long expectedIncarnation, String group) {

    byte[] toBytes() {
        byte[] name = group.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(expectedIncarnation)
                .put(name)
                .array();
    }

    /** Reads one; throws {@link BufferUnderflowException} if it is cut off. */
    static Greeting of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long incarnation = in.getLong();
        return new Greeting(incarnation, StandardCharsets.UTF_8.decode(in).toString());
    }

    /** The answer of the node that was greeted. */
    record Answer(long incarnation, int ledgerVersion) {

        byte[] toBytes() {
            return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                    .putLong(incarnation)
                    .putInt(ledgerVersion)
                    .array();
        }

        /** Reads one; throws {@link BufferUnderflowException} if it is cut off. */
        static Answer of(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new Answer(in.getLong(), in.getInt());
        }
    }
}
