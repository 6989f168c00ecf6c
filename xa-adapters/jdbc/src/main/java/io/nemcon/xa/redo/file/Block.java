package io.nemcon.xa.redo.file;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * A block of a redo file, with compressed content and a checksum. The form:
 *
 * <pre>
 * int   mark       0x4E52424B
 * int   stored     how many bytes follow this head
 * int   length     how many they are unpacked (RFC 1950)
 * int   checksum   CRC32C of the two numbers before it, and of the bytes behind it
 * </pre>
 */
final class Block {

    static final int HEAD_LENGTH_BYTES = 16;

    /**
     * Largest content of a block. Most are far smaller, but a branch's part, which may have large rows, is never split.
     */
    static final int LENGTH_BYTES_MAX = 512 << 20;

    private static final int MARK = 0x4E52424B;

    static final byte FIRST_BYTE = MARK >> 24;

    private Block() {}

    static byte[] pack(byte[] content) {
        if (content.length > LENGTH_BYTES_MAX) {
            throw new IllegalArgumentException("a redo log block of " + content.length + " bytes exceeds the limit of "
                    + LENGTH_BYTES_MAX + " bytes");
        }
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(content);
            deflater.finish();
            ByteArrayOutputStream packed = new ByteArrayOutputStream(content.length / 3 + 64);
            packed.writeBytes(new byte[HEAD_LENGTH_BYTES]);
            byte[] part = new byte[64 << 10];
            while (!deflater.finished()) {
                packed.write(part, 0, deflater.deflate(part));
            }
            byte[] block = packed.toByteArray();
            ByteBuffer head = ByteBuffer.wrap(block);
            head.putInt(0, MARK);
            head.putInt(4, block.length - HEAD_LENGTH_BYTES);
            head.putInt(8, content.length);
            head.putInt(12, checksum(block, 0, block.length - HEAD_LENGTH_BYTES));
            return block;
        } finally {
            deflater.end();
        }
    }

    private static int checksum(byte[] bytes, int at, int stored) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, at + 4, 8);
        checksum.update(bytes, at + HEAD_LENGTH_BYTES, stored);
        return (int) checksum.getValue();
    }

    /** Returns the length of the block at this position, including its head; 0 if there is no valid head. */
    static int lengthAt(byte[] head, int at) {
        if (head.length - at < HEAD_LENGTH_BYTES) {
            return 0;
        }
        ByteBuffer numbers = ByteBuffer.wrap(head);
        int stored = numbers.getInt(at + 4);
        int length = numbers.getInt(at + 8);
        boolean sound = numbers.getInt(at) == MARK
                && stored > 0
                && stored <= LENGTH_BYTES_MAX + (1 << 20)
                && length >= 0
                && length <= LENGTH_BYTES_MAX;
        return sound ? HEAD_LENGTH_BYTES + stored : 0;
    }

    /** Returns the content; null if the block is incomplete or damaged. */
    static byte @Nullable [] unpack(byte[] bytes, int at) {
        int whole = lengthAt(bytes, at);
        if (whole == 0 || whole > bytes.length - at) {
            return null;
        }
        int stored = whole - HEAD_LENGTH_BYTES;
        ByteBuffer numbers = ByteBuffer.wrap(bytes);
        if (numbers.getInt(at + 12) != checksum(bytes, at, stored)) {
            return null;
        }
        byte[] content = new byte[numbers.getInt(at + 8)];
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(bytes, at + HEAD_LENGTH_BYTES, stored);
            int done = 0;
            while (done < content.length) {
                int more = inflater.inflate(content, done, content.length - done);
                if (more == 0) {
                    return null;
                }
                done += more;
            }
            return content;
        } catch (DataFormatException damaged) {
            return null;
        } finally {
            inflater.end();
        }
    }
}
