package io.nemcon.server.raft.rpc;

import io.nemcon.wire.WirePeer;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection over which the leader sends its entries and heartbeats. It is closed at once when the leader's process
 * ends, also by SIGKILL. Thread-safe.
 */
final class LeaderConnection {

    /** @param term that of the last request that came over this connection */
    private record Line(WirePeer leader, long term, boolean lost) {}

    private volatile @Nullable Line last;

    /** Notes who sent a request of this term. */
    void heard(WirePeer leader, long term) {
        Line known = last;
        if (known == null || term > known.term || term == known.term && (known.lost || known.leader != leader)) {
            last = new Line(leader, term, false);
        }
    }

    /**
     * Notes that a connection is closed, and tells the listener the term if it was the leader's. A leader whose old
     * secret was revoked is still alive, and connects again with its new one.
     */
    void closed(WirePeer peer, LongConsumer listener) {
        Line known = last;
        if (known != null && known.leader == peer && !known.lost && !peer.isRevoked()) {
            last = new Line(peer, known.term, true);
            listener.accept(known.term);
        }
    }

    /** Whether the leader of this term was the last one, and its connection is closed. */
    boolean isLost(long term) {
        Line known = last;
        return known != null && known.lost && known.term == term;
    }

    /** Asks a node whether it has lost the leader of a term, too. */
    record Question(long incarnation, long term) {

        byte[] toBytes() {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(incarnation)
                    .putLong(term)
                    .array();
        }

        /** Reads one; throws {@link BufferUnderflowException} if it is cut off. */
        static Question of(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new Question(in.getLong(), in.getLong());
        }
    }

    /** @param lastIndex the newest entry of the log of the node that answers */
    record Answer(boolean lost, long lastIndex) {

        byte[] toBytes() {
            return ByteBuffer.allocate(1 + Long.BYTES)
                    .put((byte) (lost ? 1 : 0))
                    .putLong(lastIndex)
                    .array();
        }

        /** Reads one; throws {@link BufferUnderflowException} if it is cut off. */
        static Answer of(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new Answer(in.get() == 1, in.getLong());
        }
    }
}
