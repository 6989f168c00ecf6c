package io.nemcon.protocols.http;

import com.sun.net.httpserver.Headers;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.RejectedExecutionException;

/**
 * A complete request to a {@link ThreadedPort}, and its response. One thread answers it, by {@link #send} or {@link
 * #stream}; any thread may {@link #abort} it.
 */
public final class ServerExchange {

    private static final int NOT_MODIFIED = 304;

    private final Channel channel;
    private final HttpRequest request;
    private final URI uri;
    private final byte[] body;
    private final InetAddress remote;
    private final ThreadedConnection connection;
    private final Headers requestHeaders = new Headers();
    private final Headers responseHeaders = new Headers();

    ServerExchange(Channel channel, HttpRequest request, URI uri, byte[] body, ThreadedConnection connection) {
        this.channel = channel;
        this.request = request;
        this.uri = uri;
        this.body = body;
        this.remote = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.connection = connection;
        request.headers().forEach(header -> requestHeaders.add(header.getKey(), header.getValue()));
    }

    public String method() {
        return request.method().name();
    }

    /** Returns the request's URI, which has a path. */
    public URI uri() {
        return uri;
    }

    public Headers requestHeaders() {
        return requestHeaders;
    }

    /** Returns the body. One that is over the port's limit is cut to one byte more than that limit. */
    public byte[] body() {
        return body;
    }

    public InetAddress remoteAddress() {
        return remote;
    }

    /** Returns the headers of the response, to be filled in before it is sent. */
    public Headers responseHeaders() {
        return responseHeaders;
    }

    /** Sends the response, and does not wait for the client to read it. */
    public void send(int status, byte[] content) {
        HttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(content));
        responseHeaders.forEach(response.headers()::set);
        if (status != NOT_MODIFIED && !request.method().equals(HttpMethod.HEAD)) {
            HttpUtil.setContentLength(response, content.length);
        }
        try {
            channel.eventLoop().execute(() -> connection.respond(response, request));
        } catch (RejectedExecutionException portClosed) {
            abort();
        }
    }

    /**
     * Begins a response of unknown length. Each write to the stream waits until the connection has taken it, and
     * closing the stream ends the response and the connection.
     */
    public OutputStream stream(int status) throws IOException {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        responseHeaders.forEach(response.headers()::set);
        HttpUtil.setKeepAlive(response, false);
        HttpUtil.setTransferEncodingChunked(response, request.protocolVersion().equals(HttpVersion.HTTP_1_1));
        connection.streamBegins();
        await(channel.writeAndFlush(response));
        return new OutputStream() {
            @Override
            public void write(int oneByte) throws IOException {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                await(channel.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(bytes, offset, length))));
            }

            @Override
            public void close() throws IOException {
                await(channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                        .addListener(ChannelFutureListener.CLOSE));
            }
        };
    }

    private static void await(ChannelFuture write) throws IOException {
        try {
            if (!write.await().isSuccess()) {
                throw new IOException("the client has closed the connection", write.cause());
            }
        } catch (InterruptedException interrupted) {
            throw new InterruptedIOException("writing the HTTP response timed out or was interrupted");
        }
    }

    /** Has the action run when the connection ends. Meant for streams, which are the last response of a connection. */
    public void onClose(Runnable action) {
        channel.closeFuture().addListener(closed -> action.run());
    }

    /** Closes the connection, whatever has been sent. */
    public void abort() {
        channel.close();
    }
}
