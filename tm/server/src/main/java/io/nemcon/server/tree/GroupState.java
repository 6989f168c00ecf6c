package io.nemcon.server.tree;

import io.nemcon.core.codec.ByteChunks;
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
public record GroupState(ByteChunks ledger, @Nullable ByteChunks tree) {

    private static final byte MARKER = 'T';
    private static final int HEAD_BYTES = 1 + Integer.BYTES;

    /** @throws MalformedBytesException if the bytes are cut off */
    public static GroupState of(byte[] bytes) {
        return of(ByteChunks.of(bytes));
    }

    /** @throws MalformedBytesException if the bytes are cut off */
    public static GroupState of(ByteChunks bytes) {
        if (bytes.length() == 0 || bytes.slice(0, 1).toBuffer().get() != MARKER) {
            return new GroupState(bytes, null);
        }
        ByteChunks ledger =
                bytes.slice(HEAD_BYTES, bytes.slice(1, Integer.BYTES).toBuffer().getInt());
        return new GroupState(ledger, bytes.from(HEAD_BYTES + ledger.length()));
    }

    public ByteChunks toChunks() {
        if (tree == null) {
            return ledger;
        }
        byte[] head = ByteBuffer.allocate(HEAD_BYTES)
                .put(MARKER)
                .putInt(Math.toIntExact(ledger.length()))
                .array();
        return ByteChunks.of(head).followedBy(ledger).followedBy(tree);
    }
}
