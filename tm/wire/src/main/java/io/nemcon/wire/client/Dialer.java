package io.nemcon.wire.client;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.frame.IoThreads;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.handshake.TlsContexts;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens channels to nodes. Host names are looked up on threads of their own: a name server that does not answer must
 * not hold up the signs of life of other connections. Thread-safe.
 */
final class Dialer implements AutoCloseable {

    /** Prefix that Netty's native transport puts before the system's error message. */
    private static final String SYSTEM_CALL = "^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ";

    private static final int LOOKUPS_AT_ONCE = 4;
    private static final int LOOKUPS_WAITING_MAX = 256;
    private static final long IDLE_SECONDS = 10;

    private final WireLimits limits;
    private final WireClientConfig config;
    private final ClientSecret secret;
    private final @Nullable SslContext tls;
    private final ThreadPoolExecutor lookups;

    Dialer(WireClientConfig config) {
        this.limits = config.limits();
        this.config = config;
        this.secret = new ClientSecret(config.security());
        this.tls = TlsContexts.client(config.security());
        this.lookups = new ThreadPoolExecutor(
                LOOKUPS_AT_ONCE,
                LOOKUPS_AT_ONCE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(LOOKUPS_WAITING_MAX),
                IoThreads.factory("names"));
        lookups.allowCoreThreadTimeOut(true);
    }

    /**
     * Tries to connect once. The line is told the outcome on its loop.
     *
     * @param attempt number of the attempt: a host with several addresses is tried at one after the other
     */
    void dial(Line line, EventLoop loop, WireEndpoint endpoint, int attempt) {
        if (NetUtil.createByteArrayFromIpAddressString(endpoint.host()) != null) {
            connect(line, loop, endpoint, literal(endpoint.host()), 0);
            return;
        }
        try {
            lookups.execute(() -> {
                InetAddress[] found = HostNames.lookUp(endpoint.host());
                line.onLoop(() -> connect(line, loop, endpoint, found, attempt));
            });
        } catch (RejectedExecutionException e) {
            line.failed("the host name can't be resolved now, because " + LOOKUPS_WAITING_MAX
                    + " other look-ups are waiting");
        }
    }

    /** The address of an IP literal, for which no name server is asked. The zone of an IPv6 address is a part of it. */
    private static InetAddress[] literal(String host) {
        try {
            return new InetAddress[] {InetAddress.getByName(host)};
        } catch (UnknownHostException noSuchZone) {
            return new InetAddress[0];
        }
    }

    private void connect(Line line, EventLoop loop, WireEndpoint endpoint, InetAddress[] addresses, int attempt) {
        if (line.isClosed()) {
            return;
        }
        if (addresses.length == 0) {
            line.failed("host " + endpoint.host() + " is not known");
            return;
        }
        InetAddress address = addresses[Math.floorMod(attempt, addresses.length)];
        ChannelFuture connected =
                bootstrap(line, loop, endpoint).connect(new InetSocketAddress(address, endpoint.port()));
        connected.addListener(done -> {
            if (!done.isSuccess()) {
                line.failed("cannot connect: "
                        + String.valueOf(done.cause().getMessage()).replaceFirst(SYSTEM_CALL, ""));
            }
        });
        line.dialled(connected.channel());
    }

    private Bootstrap bootstrap(Line line, EventLoop loop, WireEndpoint endpoint) {
        return new Bootstrap()
                .group(loop)
                .channel(IoThreads.socket())
                // Netty's default keeps over half a megabyte for each client; with this one they share 16 MB
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(Integer.MAX_VALUE, limits.connectTimeout().toMillis()))
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(limits.writeBufferBytes() / 2, limits.writeBufferBytes()))
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        Link link = Link.install(
                                channel,
                                limits,
                                tls == null ? null : tls.newHandler(channel.alloc(), endpoint.host(), endpoint.port()));
                        Introduction introduction =
                                new Introduction(config, line.takeFallback() ? secret.accepted() : secret.latest());
                        link.owner(null, new ClientHandshake(link, introduction, secret, limits, line));
                    }
                });
    }

    @Override
    public void close() {
        lookups.shutdownNow();
    }
}
