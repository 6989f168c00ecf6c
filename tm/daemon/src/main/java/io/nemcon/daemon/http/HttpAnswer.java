package io.nemcon.daemon.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * An answer of the HTTP port.
 *
 * @param type the content type
 * @param headers further ones
 * @param length of the body in bytes; {@link #UNKNOWN} where it is only known at its end
 */
public record HttpAnswer(int status, String type, Map<String, String> headers, long length, Body body) {

    /** Length of a body that may go on for as long as the connection lasts, as server-sent events do. */
    public static final long UNKNOWN = -1;

    /** Writes a body. What it flushes is sent at once. An IOException says that the reader is gone. */
    @FunctionalInterface
    public interface Body {
        void writeTo(OutputStream to) throws IOException, InterruptedException;
    }

    public HttpAnswer {
        headers = Map.copyOf(headers);
    }

    public static HttpAnswer of(int status, String type, byte[] body) {
        return new HttpAnswer(status, type, Map.of(), body.length, to -> to.write(body));
    }

    public static HttpAnswer text(int status, String text) {
        return of(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    public static HttpAnswer json(int status, String json) {
        return of(status, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    public HttpAnswer withHeader(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new HttpAnswer(status, type, all, length, body);
    }
}
