package io.nemcon.daemon.http;

import com.sun.net.httpserver.Headers;
import io.nemcon.protocols.http.ServerExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * Sends answers. Their headers tell browsers to trust nothing but what the answer itself allows.
 */
record HttpReplies(HttpThreads threads) {

    /** Headers of each answer that does not bring its own. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "X-Frame-Options",
            "DENY",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private static final List<String> COMPRESSIBLE = List.of(
            "text/", "application/json", "application/javascript", "application/openmetrics-text", "image/svg+xml");

    /** Shorter answers fit into one packet anyway. */
    private static final int COMPRESSED_FROM = 1_400;

    private static final byte[] NO_BODY = {};

    void send(ServerExchange exchange, HttpAnswer answer) throws IOException {
        boolean headersOnly = exchange.method().equals("HEAD");
        if (answer.length() == HttpAnswer.UNKNOWN && !headersOnly) {
            stream(exchange, answer);
            return;
        }
        Headers headers = headers(exchange, answer);
        if (isKnown(exchange, headers)) {
            exchange.send(HttpStatus.NOT_MODIFIED, NO_BODY);
        } else if (headersOnly || answer.length() == 0) {
            exchange.send(answer.status(), NO_BODY);
        } else if (isCompressed(exchange, answer)) {
            headers.set("Content-Encoding", "gzip");
            headers.set("Vary", "Accept-Encoding");
            exchange.send(answer.status(), compressed(answer));
        } else {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            writeBody(answer, bytes);
            exchange.send(answer.status(), bytes.toByteArray());
        }
    }

    private static Headers headers(ServerExchange exchange, HttpAnswer answer) {
        Headers headers = exchange.responseHeaders();
        HEADERS.forEach(headers::set);
        headers.set("Content-Type", answer.type());
        answer.headers().forEach(headers::set);
        return headers;
    }

    /** Whether the browser has this version already. */
    private static boolean isKnown(ServerExchange exchange, Headers headers) {
        String version = headers.getFirst("ETag");
        return version != null && version.equals(exchange.requestHeaders().getFirst("If-None-Match"));
    }

    private static boolean isCompressed(ServerExchange exchange, HttpAnswer answer) {
        String accepted = exchange.requestHeaders().getFirst("Accept-Encoding");
        return answer.length() >= COMPRESSED_FROM
                && accepted != null
                && accepted.contains("gzip")
                && !exchange.responseHeaders().containsKey("Content-Encoding")
                && COMPRESSIBLE.stream().anyMatch(answer.type()::startsWith);
    }

    private static byte[] compressed(HttpAnswer answer) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zipped = new GZIPOutputStream(bytes)) {
            writeBody(answer, zipped);
        }
        return bytes.toByteArray();
    }

    private static void writeBody(HttpAnswer answer, OutputStream to) throws IOException {
        try {
            answer.body().writeTo(to);
        } catch (InterruptedException late) {
            throw new InterruptedIOException("writing the HTTP response timed out or was interrupted");
        }
    }

    private void stream(ServerExchange exchange, HttpAnswer answer) throws IOException {
        if (!threads.streamBegins()) {
            HttpRefusal full = new HttpRefusal(
                    HttpStatus.UNAVAILABLE,
                    "limit streamsMax of " + HttpThreads.STREAMS_MAX + " event streams reached: close some browser"
                            + " tabs that show the console",
                    Map.of("Retry-After", "30"));
            send(exchange, full.answer(exchange.uri().getPath()));
            return;
        }
        try {
            Headers headers = headers(exchange, answer);
            headers.set("X-Accel-Buffering", "no"); // a proxy passes on what it gets at once
            exchange.onClose(threads.interrupter());
            OutputStream to = exchange.stream(answer.status());
            writeBody(answer, to);
            to.close(); // not after a failure, because it would tell the client that the response is complete
        } finally {
            threads.streamEnded();
        }
    }
}
