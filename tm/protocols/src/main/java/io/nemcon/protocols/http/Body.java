package io.nemcon.protocols.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The body of a response. It is compressed only once, however many clients get it. Used by one thread at a time. */
public final class Body {
    static final Body EMPTY = new Body("", new byte[0]);

    private final String type;
    private final byte[] plain;
    private byte @Nullable [] compressed;

    private Body(String type, byte[] plain) {
        this.type = type;
        this.plain = plain;
    }

    public static Body json(String json) {
        return new Body("application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    static Body text(String text) {
        return text.isEmpty() ? EMPTY : new Body("text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    String type() {
        return type;
    }

    byte[] plain() {
        return plain;
    }

    /** Returns the bytes in the gzip format. The caller must not change them. */
    public byte[] compressed() {
        if (compressed == null) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
                gzip.write(plain);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            compressed = bytes.toByteArray();
        }
        return compressed;
    }

    @Override
    public String toString() {
        return new String(plain, StandardCharsets.UTF_8);
    }
}
