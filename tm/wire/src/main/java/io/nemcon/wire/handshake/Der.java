package io.nemcon.wire.handshake;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads and writes ASN.1's DER (X.690), as far as it takes to tell keys apart, and to put older ones into the form that
 * the JDK reads.
 */
final class Der {

    static final int INTEGER = 0x02;
    static final int OCTETS = 0x04;
    static final int SEQUENCE = 0x30;

    private static final int LONG_LENGTH = 0x80;

    private Der() {}

    /** One element: its tag and its content. */
    record Element(int tag, byte[] content) {

        /** The elements in the content, which has to consist of elements. */
        Element[] inner() {
            ByteBuffer rest = ByteBuffer.wrap(content);
            Element[] elements = new Element[0];
            while (rest.hasRemaining()) {
                elements = Arrays.copyOf(elements, elements.length + 1);
                elements[elements.length - 1] = next(rest);
            }
            return elements;
        }
    }

    /** The elements of a sequence; empty if these bytes are not a sequence. */
    static Optional<Element[]> sequence(byte[] bytes) {
        try {
            Element all = next(ByteBuffer.wrap(bytes));
            return all.tag() == SEQUENCE ? Optional.of(all.inner()) : Optional.empty();
        } catch (BufferUnderflowException | IllegalArgumentException noDer) {
            return Optional.empty();
        }
    }

    private static Element next(ByteBuffer bytes) {
        int tag = Byte.toUnsignedInt(bytes.get());
        int length = Byte.toUnsignedInt(bytes.get());
        if (length >= LONG_LENGTH) {
            int digits = length - LONG_LENGTH;
            if (digits == 0 || digits > 3) {
                throw new IllegalArgumentException(
                        "a DER length field has the unsupported size of " + digits + " bytes");
            }
            length = 0;
            for (int i = 0; i < digits; i++) {
                length = length << 8 | Byte.toUnsignedInt(bytes.get());
            }
        }
        if (length > bytes.remaining()) {
            throw new IllegalArgumentException("a DER element is truncated");
        }
        byte[] content = new byte[length];
        bytes.get(content);
        return new Element(tag, content);
    }

    /** Encodes an element whose content is these parts, one after the other. */
    static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(tag);
        byte[] length = BigInteger.valueOf(content.size()).toByteArray();
        if (content.size() < LONG_LENGTH) {
            all.write(content.size());
        } else {
            int from = length[0] == 0 ? 1 : 0; // DER allows only the shortest form
            all.write(LONG_LENGTH + length.length - from);
            all.write(length, from, length.length - from);
        }
        all.writeBytes(content.toByteArray());
        return all.toByteArray();
    }
}
