package io.nemcon.xa.redo.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the blocks of one file, one after another. A process or machine that died while it wrote leaves an incomplete
 * last block, which is skipped if the file may end like that. An incomplete block with a sound one behind it counts as
 * damage. Not thread-safe.
 */
final class BlockReader implements AutoCloseable {

    /** The first bytes of each file; the number is the version of the format. */
    static final byte[] BEGINNING = "NEMCON REDO 1\n".getBytes(StandardCharsets.US_ASCII);

    private static final String ANY_VERSION = "NEMCON REDO ";

    private final Path file;
    private final RandomAccessFile bytes;
    private final boolean mayBeCut;
    private long length;
    private long at;

    /** @param mayBeCut whether this file may end with an incomplete block, because nothing was written after it */
    BlockReader(Path file, boolean mayBeCut) throws IOException {
        this.file = file;
        this.mayBeCut = mayBeCut;
        this.bytes = new RandomAccessFile(file.toFile(), "r");
        try {
            this.length = bytes.length();
            begin();
        } catch (IOException | RuntimeException e) {
            bytes.close();
            throw e;
        }
    }

    private void begin() throws IOException {
        byte[] first = read(0, (int) Math.min(length, BEGINNING.length));
        if (Arrays.equals(first, BEGINNING)) {
            at = BEGINNING.length;
        } else if (mayBeCut && isEmpty(first)) {
            length = 0; // its writer died before anything was in it
        } else if (new String(first, StandardCharsets.US_ASCII).startsWith(ANY_VERSION)) {
            throw new IOException(
                    "redo file " + file + " has a format version other than 1: read it with the release that wrote it");
        } else {
            throw new DamagedRedoFileException(file, 0, "it does not begin with a redo file header");
        }
    }

    /** After a power failure a file may have its length already, and zeros in place of what was written. */
    private boolean isEmpty(byte[] first) throws IOException {
        return first.length < BEGINNING.length || Arrays.equals(first, new byte[BEGINNING.length]) && !isOneBehind();
    }

    /** Returns the content of the next block; null if there is none. */
    byte @Nullable [] next() throws IOException {
        long left = length - at;
        if (left <= 0) {
            return null;
        }
        int whole = Block.lengthAt(read(at, (int) Math.min(left, Block.HEAD_LENGTH_BYTES)), 0);
        byte[] content = whole == 0 || whole > left ? null : Block.unpack(read(at, whole), 0);
        if (content != null) {
            at += whole;
        } else if (!mayBeCut) {
            throw damaged("the block there is incomplete");
        } else if (isOneBehind()) {
            throw damaged("the block there is incomplete, and more blocks follow");
        }
        return content;
    }

    /** Returns the position up to which the file is sound. */
    long position() {
        return at;
    }

    DamagedRedoFileException damaged(String what) {
        return new DamagedRedoFileException(file, at, what);
    }

    private boolean isOneBehind() throws IOException {
        byte[] rest = read(at, (int) Math.min(length - at, Integer.MAX_VALUE - 16));
        for (int i = 1; i <= rest.length - Block.HEAD_LENGTH_BYTES; i++) {
            if (rest[i] == Block.FIRST_BYTE && Block.unpack(rest, i) != null) {
                return true;
            }
        }
        return false;
    }

    private byte[] read(long from, int count) throws IOException {
        byte[] part = new byte[count];
        bytes.seek(from);
        bytes.readFully(part);
        return part;
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
