package io.nemcon.server.tree;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.MalformedBytesException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a snapshot or a backup holds. A group whose tree was never used stores only the ledger's bytes. Otherwise they
 * follow a marker that no snapshot of the ledger begins with, and their length, and the tree's bytes are the rest.
 *
 * @param ledger a {@link io.nemcon.core.ledger.LedgerSnapshot}
 * @param tree a {@link TreeSnapshot}; null if the tree was never used
 */
public record GroupState(byte[] ledger, byte @Nullable [] tree) {

    private static final byte MARKER = 'T';

    /** @throws MalformedBytesException if the bytes are cut off */
    public static GroupState of(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != MARKER) {
            return new GroupState(bytes, null);
        }
        ByteReader in = new ByteReader(bytes, 1, bytes.length - 1);
        byte[] ledger = in.readRaw(in.readInt());
        return new GroupState(ledger, in.readRaw(in.remaining()));
    }

    public byte[] toBytes() {
        if (tree == null) {
            return ledger;
        }
        return ByteBuffer.allocate(1 + Integer.BYTES + ledger.length + tree.length)
                .put(MARKER)
                .putInt(ledger.length)
                .put(ledger)
                .put(tree)
                .array();
    }
}
