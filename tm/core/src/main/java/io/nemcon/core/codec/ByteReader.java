package io.nemcon.core.codec;

import io.nemcon.core.text.Plurals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Reads what {@link ByteWriter} wrote; every read is bounded by what is there. Not thread-safe. */
public final class ByteReader {

    /** Replacement character, which a decoder puts in place of malformed bytes. */
    private static final char REPLACEMENT = '\uFFFD';

    /** A longer list grows as it is read, so that a false count takes no memory. */
    private static final int LIST_CAPACITY_MAX = 1_024;

    private final byte[] bytes;
    private final ByteBuffer view;
    private final int end;
    private int position;

    public ByteReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public ByteReader(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.view = ByteBuffer.wrap(bytes);
        this.position = offset;
        this.end = offset + length;
    }

    /**
     * Decodes a message that takes up all of the bytes.
     *
     * @param what the message's name for errors, such as "a query"
     * @throws MalformedBytesException if bytes are missing or left over, or a constructor refuses a value
     */
    public static <T> T decode(byte[] bytes, String what, Function<ByteReader, T> message) {
        ByteReader in = new ByteReader(bytes);
        try {
            T decoded = message.apply(in);
            in.requireEnd(what);
            return decoded;
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException(what + " has an invalid value: " + badValue.getMessage());
        }
    }

    public int remaining() {
        return end - position;
    }

    public int readByte() {
        require(1);
        return bytes[position++] & 0xFF;
    }

    public boolean readBoolean() {
        int value = readByte();
        if (value > 1) {
            throw new MalformedBytesException("a boolean must be encoded as 0 or 1, but is " + value);
        }
        return value == 1;
    }

    public int readInt() {
        require(4);
        int value = view.getInt(position);
        position += 4;
        return value;
    }

    public long readLong() {
        require(8);
        long value = view.getLong(position);
        position += 8;
        return value;
    }

    public long readVar() {
        long value = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            int next = readByte();
            value |= (long) (next & 0x7F) << shift;
            if ((next & 0x80) == 0) {
                return value;
            }
        }
        int tenth = readByte();
        if (tenth > 1) {
            throw new MalformedBytesException("a variable-length number has more than 64 bits");
        }
        return value | (long) tenth << 63;
    }

    /** Reads a count, which must lie in 0..max: bad bytes can't ask for memory. */
    public int readCount(int max) {
        long count = readVar();
        if (count < 0 || count > max) {
            throw new MalformedBytesException(
                    "the encoded data announces " + Plurals.count(count, "element") + ", but the limit is " + max);
        }
        return (int) count;
    }

    /** Reads a count of at most {@code countMax}, and that many elements. The list may be changed. */
    public <T> List<T> readList(int countMax, Function<ByteReader, T> element) {
        int count = readCount(countMax);
        List<T> list = new ArrayList<>(Math.min(count, LIST_CAPACITY_MAX));
        for (int i = 0; i < count; i++) {
            list.add(element.apply(this));
        }
        return list;
    }

    public byte[] readRaw(int length) {
        require(length);
        byte[] value = new byte[length];
        System.arraycopy(bytes, position, value, 0, length);
        position += length;
        return value;
    }

    public byte[] readBytes() {
        return readRaw(readCount(remaining()));
    }

    public String readString() {
        int length = readCount(remaining());
        require(length);
        String value = new String(bytes, position, length, StandardCharsets.UTF_8);
        if (value.indexOf(REPLACEMENT) >= 0 && !isWrittenLikeThis(value, length)) {
            throw new MalformedBytesException("a text of " + Plurals.count(length, "byte") + " is not valid UTF-8");
        }
        position += length;
        return value;
    }

    /**
     * Whether the text encodes to the bytes that were read. Malformed bytes don't: they would decode to the same text
     * as a real replacement character, and two names would be one.
     */
    private boolean isWrittenLikeThis(String value, int length) {
        byte[] written = value.getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(written, 0, written.length, bytes, position, position + length);
    }

    /** Returns a reader of the next part, which begins with its length; the part counts as read. */
    public ByteReader readPart() {
        int length = readCount(remaining());
        require(length);
        ByteReader part = new ByteReader(bytes, position, length);
        position += length;
        return part;
    }

    /** Returns the next {@code length} bytes as a buffer for a library to read; they count as read. */
    public ByteBuffer slice(int length) {
        require(length);
        ByteBuffer window = ByteBuffer.wrap(bytes, position, length).slice();
        position += length;
        return window;
    }

    /** Refuses bytes that are left over: a sign of another version or of damage. */
    public void requireEnd(String what) {
        if (remaining() != 0) {
            throw new MalformedBytesException(what + " has " + Plurals.count(remaining(), "byte") + " too many");
        }
    }

    private void require(int count) {
        if (count < 0 || count > remaining()) {
            throw new MalformedBytesException(
                    "the encoded data is truncated: " + Plurals.count(count, "more byte is", "more bytes are")
                            + " needed, but only " + Plurals.count(remaining(), "is", "are") + " left");
        }
    }
}
