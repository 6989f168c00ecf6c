package io.nemcon.wire.server;

import io.nemcon.wire.WireLimits;
import io.nemcon.wire.frame.FrameRoom;
import io.nemcon.wire.frame.Link;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections, and knows the open ones. Thread-safe. */
final class Reception extends ChannelInitializer<SocketChannel> {

    private static final Logger LOG = LoggerFactory.getLogger(Reception.class);
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final WireServerConfig config;
    private final Services services;
    private final @Nullable SslContext tls;
    private final ClientAdmission admission;
    private final RefusalLog refusals;
    private final FrameRoom receiving;
    private final FrameRoom sending;
    private final Places places;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();

    Reception(WireServerConfig config, Services services, @Nullable SslContext tls, CredentialStore credentials) {
        this.config = config;
        this.services = services;
        this.tls = tls;
        this.admission = new ClientAdmission(config, credentials);
        this.refusals = new RefusalLog(config.name());
        this.places = new Places(config.limits().connectionsMax());
        WireLimits limits = config.limits();
        this.receiving = new FrameRoom("receivingBytesMax", limits.receivingBytesMax(), limits.silence());
        this.sending = new FrameRoom("sendingBytesMax", limits.sendingBytesMax(), limits.silence());
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        WireLimits limits = config.limits();
        Link link = Link.install(channel, limits, tls == null ? null : tls.newHandler(channel.alloc()), receiving);
        open.add(channel);
        channel.closeFuture().addListener(gone -> open.remove(channel));
        ServerHandshake handshake = new ServerHandshake(
                link,
                admission,
                refusals,
                places,
                client -> new ServerSession(link, client, services, limits, sending));
        link.owner(null, handshake);
        handshake.begin(limits.handshakeTimeout());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.error(
                "{} cannot accept a connection from {}",
                config.name(),
                context.channel().remoteAddress(),
                cause);
        context.close();
    }

    int connections() {
        return places.taken();
    }

    long refused() {
        return refusals.count();
    }

    /** Tells every peer why its connection ends. */
    void goodbye(String why) {
        for (Channel channel : open) {
            channel.pipeline().fireUserEventTriggered(new Goodbye(why));
        }
    }

    /** Has every connection look up its credential again. A handshake that ends later finds the new ones anyway. */
    void credentialsChanged() {
        for (Channel channel : open) {
            channel.pipeline().fireUserEventTriggered(new CredentialsChanged());
        }
    }

    /** Gives the peers a moment to read why, and to close by themselves. Not for event loops. */
    void awaitEmpty() {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (Channel channel : open) {
            channel.closeFuture().awaitUninterruptibly(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
    }

    void closeAll() {
        open.forEach(Channel::close);
    }

    /** Event that asks a connection's owner to end it. */
    record Goodbye(String why) {}

    /** Event that asks a connection's owner to check its credential. */
    record CredentialsChanged() {}
}
