package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The part of a {@link SequenceSet} in one range of {@link #SIZE} sequences, which takes little more than 8 KiB at most.
 *
 * <p>A block is either a bitmap or the encoded bytes of one. A snapshot encodes it, and the next change decodes it.
 * Encoded bytes never change, so a snapshot refers to them while the ledger goes on, and a ledger that was loaded keeps
 * those of its snapshot.
 */
final class SequenceBlock {

    static final long SIZE = 1 << 16;

    private static final String DAMAGED = "a stored set of transaction numbers is damaged: ";

    private @Nullable Roaring64Bitmap bits;
    private @Nullable ByteBuffer encoded;
    private int checksum;
    private int count;
    private long hash;

    /** Returns the lowest sequence of the block in which this one is. */
    static long startOf(long sequence) {
        return sequence & -SIZE;
    }

    int count() {
        return count;
    }

    /** Estimates its memory. A bitmap takes two bytes for each element, and one bit for each sequence at most. */
    long bytes() {
        return encoded != null ? encoded.remaining() : Math.min(SIZE / Byte.SIZE, (long) Short.BYTES * count);
    }

    /** Returns the sum of its elements' hashes. */
    long hash() {
        return hash;
    }

    boolean contains(long sequence) {
        return bitmap().contains(sequence);
    }

    /** Adds a sequence that it does not contain. */
    void add(long sequence) {
        changeable().addLong(sequence);
        takeIn(sequence);
    }

    private void takeIn(long sequence) {
        hash += StateHash.mix(sequence);
        count++;
    }

    void removeBelow(long limit) {
        Roaring64Bitmap open = changeable();
        while (count > 0 && open.first() < limit) {
            long lowest = open.first();
            open.removeLong(lowest);
            hash -= StateHash.mix(lowest);
            count--;
        }
    }

    /** Returns its elements, only to be read. */
    Roaring64Bitmap bitmap() {
        if (bits != null) {
            return bits;
        }
        return encoded == null ? new Roaring64Bitmap() : decode(encoded.duplicate());
    }

    private Roaring64Bitmap changeable() {
        Roaring64Bitmap open = bitmap();
        bits = open;
        encoded = null;
        return open;
    }

    /** Replaces the bitmap with its encoded bytes, and returns them. */
    ByteBuffer seal() {
        ByteBuffer sealed = encoded;
        if (sealed == null) {
            byte[] bytes = encode(bitmap());
            checksum = ByteChunks.of(bytes).checksum();
            sealed = ByteBuffer.wrap(bytes);
            encoded = sealed;
            bits = null;
        }
        return sealed;
    }

    /** Writes a description of the block, and adds its bytes to the others. */
    void writeTo(ByteWriter out, List<ByteBuffer> blocks) {
        ByteBuffer sealed = seal();
        out.writeVar(count).writeLong(hash).writeVar(sealed.remaining()).writeInt(checksum);
        blocks.add(sealed);
    }

    /** @param nextBytes returns so many of the blocks' bytes, from where the block before has ended */
    static SequenceBlock readFrom(ByteReader in, IntFunction<ByteChunks> nextBytes) {
        SequenceBlock block = new SequenceBlock();
        block.count = in.readCount((int) SIZE);
        block.hash = in.readLong();
        ByteChunks bytes = nextBytes.apply(in.readCount(Integer.MAX_VALUE));
        block.checksum = in.readInt();
        if (bytes.checksum() != block.checksum) {
            throw new MalformedBytesException(DAMAGED + "its checksum differs");
        }
        block.encoded = bytes.toBuffer();
        return block;
    }

    /** Returns the block of these sequences that begins there. Visits each of its elements, for the hash. */
    static SequenceBlock cutFrom(Roaring64Bitmap all, long start) {
        Roaring64Bitmap bits = new Roaring64Bitmap();
        bits.addRange(start, start + (SIZE - 1));
        bits.addLong(start + (SIZE - 1)); // the end of the highest block's range would overflow
        bits.and(all);
        SequenceBlock block = new SequenceBlock();
        bits.forEach(block::takeIn);
        block.bits = bits;
        return block;
    }

    static byte[] encode(Roaring64Bitmap bits) {
        bits.runOptimize();
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(bits.serializedSizeInBytes()));
        try {
            bits.serialize(bytes.order(ByteOrder.LITTLE_ENDIAN));
        } catch (IOException impossible) {
            throw new IllegalStateException("internal error: writing a bitmap into memory failed", impossible);
        }
        return bytes.array();
    }

    static Roaring64Bitmap decode(ByteBuffer bytes) {
        Roaring64Bitmap bits = new Roaring64Bitmap();
        try {
            bits.deserialize(bytes.order(ByteOrder.LITTLE_ENDIAN));
        } catch (IOException damaged) {
            throw new MalformedBytesException(DAMAGED + damaged.getMessage());
        }
        return bits;
    }
}
