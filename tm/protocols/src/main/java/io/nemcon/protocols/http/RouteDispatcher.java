package io.nemcon.protocols.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.stream.ChunkedStream;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Passes the requests of a {@link ClientPort} to its routes, and sends their responses. Used on the event loop. */
record RouteDispatcher(OpenConnections connections, Routes routes) {
    /** A larger body is sent in pieces, so that all clients share one copy of it. */
    private static final int PIECE_BYTES = 32 * 1024;

    private static final int COMPRESSED_FROM_BYTES = 2 * 1024;

    /** Keeps no reference to the request, because many clients may wait for minutes. A disconnect cancels the wait. */
    void dispatch(ServerExchange exchange) {
        HttpConnection connection = exchange.connection();
        Channel channel = connection.channel();
        boolean gzip = exchange.head()
                .headers()
                .get(HttpHeaderNames.ACCEPT_ENCODING, "")
                .contains("gzip");
        CompletableFuture<Response> pending = route(exchange);
        ChannelFutureListener cancel = closed -> pending.cancel(false);
        channel.closeFuture().addListener(cancel);
        pending.whenCompleteAsync(
                (response, failure) -> {
                    channel.closeFuture().removeListener(cancel);
                    if (channel.isActive()) {
                        send(connection, failure == null ? response : Response.of(failure), gzip);
                    }
                },
                channel.eventLoop());
    }

    private CompletableFuture<Response> route(ServerExchange exchange) {
        HttpRequest head = exchange.head();
        try {
            byte[] body = exchange.body()
                    .orElseThrow(() -> new RefusedException(
                            Response.TOO_LARGE,
                            "limit bodyBytesMax of " + HttpLimits.BODY_BYTES_MAX + " bytes reached"));
            if (head.headers().contains(HttpHeaderNames.ORIGIN)) { // Any web site could use a port on loopback.
                throw new RefusedException(Response.FORBIDDEN, "web pages may not send requests to this port");
            }
            String caller = Networks.textOf(exchange.remoteAddress());
            Request request =
                    new Request(exchange.method(), head.uri(), caller, new String(body, StandardCharsets.UTF_8));
            return routes.answer(request, head.headers()::getAll);
        } catch (RuntimeException failure) { // the outer edge of a request
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void send(HttpConnection connection, Response response, boolean acceptsGzip) {
        boolean gzip = acceptsGzip && response.body().plain().length >= COMPRESSED_FROM_BYTES;
        byte[] bytes = gzip ? response.body().compressed() : response.body().plain();
        boolean large = bytes.length > PIECE_BYTES;
        String refusal = large ? connections.reserve(bytes, PIECE_BYTES) : "";
        if (!refusal.isEmpty()) {
            send(connection, Response.text(Response.UNAVAILABLE, refusal), false);
            return;
        }
        if (response.status() >= Response.BAD_REQUEST && response.status() != Response.NOT_FOUND) {
            connections.logRefusal(connection.channel(), response.status() + " " + response.body());
        }
        HttpResponseStatus status = HttpResponseStatus.valueOf(response.status());
        HttpResponse message = large
                ? new DefaultHttpResponse(HttpVersion.HTTP_1_1, status)
                : new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(bytes));
        addHeaders(message, response, bytes.length, gzip);
        if (large) {
            connection
                    .respond(
                            message,
                            new HttpChunkedInput(new ChunkedStream(new ByteArrayInputStream(bytes), PIECE_BYTES)))
                    .addListener(done -> connections.sent(bytes, PIECE_BYTES));
        } else {
            connection.respond(message, null);
        }
    }

    private static void addHeaders(HttpResponse message, Response response, int length, boolean gzip) {
        response.headers().forEach(message.headers()::set);
        HttpUtil.setContentLength(message, length);
        if (length > 0) {
            message.headers().set(HttpHeaderNames.CONTENT_TYPE, response.body().type());
            message.headers().set("X-Content-Type-Options", "nosniff");
        }
        if (gzip) {
            message.headers().set(HttpHeaderNames.CONTENT_ENCODING, HttpHeaderValues.GZIP);
        }
    }
}
