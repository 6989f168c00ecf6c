package io.nemcon.protocols.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the connections of one HTTP port: that of operators, or that of Eureka's or Consul's clients. The handler
 * gets a request only when it has arrived completely, and at the limit of connections the one that has been silent
 * longest is closed. So silent and slow clients keep nobody out. Thread-safe.
 */
public final class HttpListener {

    /**
     * The limits of one request.
     *
     * @param headerLimitName how messages call {@code headerBytesMax}
     * @param headerBytesMax applies to the request line, and to all headers together
     */
    record Limits(String headerLimitName, int headerBytesMax, int bodyBytesMax) {}

    private static final String[] TLS_PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** The memory that a TLS handshake may hold before the first byte of a request is decrypted. */
    private static final int HANDSHAKE_BYTES = 16 * 1024;

    private static final long CLOSE_TIMEOUT_SECONDS = 2;

    private final EventLoopGroup loop;
    private final OpenConnections connections;
    private final @Nullable SSLContext tls;
    private final Limits limits;
    private final ChannelGroup channels;
    private final Channel serverChannel;
    private final InetSocketAddress address;
    private volatile Consumer<ServerExchange> handler = ServerExchange::abort;

    /**
     * Binds the port. It accepts no connection before {@link #start}.
     *
     * @param loop has one thread
     * @param tls null for plain HTTP
     * @param onConnect gets each new connection first, and may configure or close it
     * @throws IOException if it cannot listen on the address
     */
    HttpListener(
            EventLoopGroup loop,
            InetSocketAddress listen,
            @Nullable SSLContext tls,
            OpenConnections connections,
            Limits limits,
            Consumer<SocketChannel> onConnect)
            throws IOException {
        this.loop = loop;
        this.tls = tls;
        this.connections = connections;
        this.limits = limits;
        this.channels = new DefaultChannelGroup(loop.next(), true);
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        onConnect.accept(channel);
                        accept(channel);
                    }
                })
                .bind(listen)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw bound.cause() instanceof IOException failed ? failed : new IOException(bound.cause());
        }
        this.serverChannel = bound.channel();
        this.address = (InetSocketAddress) serverChannel.localAddress();
        channels.add(serverChannel);
    }

    /**
     * Binds a port for operators and probes, with an I/O thread of its own that {@link #shutDown} ends. Its clients may
     * close their side of the connection after the request, as {@code nc} does.
     *
     * @param tls null for plain HTTP
     * @throws IOException if it cannot listen on the address
     */
    public static HttpListener forOperators(InetSocketAddress listen, @Nullable SSLContext tls, int bodyBytesMax)
            throws IOException {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("nemcon-http-io", true), NioIoHandler.newFactory());
        OpenConnections connections = new OpenConnections(
                "HTTP",
                HttpLimits.OPERATOR_CONNECTIONS_MAX,
                HttpLimits.OPERATOR_REQUEST_TIMEOUT,
                HttpLimits.OPERATOR_IDLE_TIMEOUT);
        Limits limits = new Limits("headerBytesMax", HttpLimits.OPERATOR_HEADER_BYTES_MAX, bodyBytesMax);
        try {
            return new HttpListener(
                    loop,
                    listen,
                    tls,
                    connections,
                    limits,
                    channel -> channel.config().setAllowHalfClosure(true));
        } catch (IOException cannotListen) {
            stop(loop);
            throw cannotListen;
        }
    }

    /** Begins to accept connections. The handler is called on the I/O thread, so it must not block. */
    public void start(Consumer<ServerExchange> requestHandler) {
        handler = requestHandler;
        serverChannel.config().setAutoRead(true);
        loop.scheduleWithFixedDelay(connections::closeLateOnes, 1, 1, TimeUnit.SECONDS);
    }

    private void accept(SocketChannel channel) {
        channels.add(channel);
        if (!channel.isOpen() || !connections.admit(channel)) {
            return;
        }
        if (tls != null) {
            channel.pipeline().addLast(tlsHandler(tls));
            connections.receiving(channel, HANDSHAKE_BYTES);
        }
        HttpConnection connection = new HttpConnection(channel, connections, limits, handler);
        HttpDecoderConfig decoder = new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.headerBytesMax())
                .setMaxHeaderSize(limits.headerBytesMax());
        channel.pipeline()
                .addLast(
                        connection.byteCounter(),
                        new HttpServerCodec(decoder),
                        new HttpServerExpectContinueHandler(),
                        new ChunkedWriteHandler(),
                        connection);
    }

    private static SslHandler tlsHandler(SSLContext tls) {
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(TLS_PROTOCOLS);
        return new SslHandler(engine);
    }

    /** Returns the address that it listens on, with the actual port. */
    public InetSocketAddress address() {
        return address;
    }

    /** Begins to close the port and its connections, and leaves the I/O thread running. */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        channels.close().addListener(done -> closed.complete(null));
        return closed;
    }

    /** Ends the I/O thread, which closes the port and all of its connections. */
    public void shutDown() {
        stop(loop);
    }

    private static void stop(EventLoopGroup loop) {
        loop.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
