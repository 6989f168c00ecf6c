package io.nemcon.protocols.http;

import static java.util.Objects.requireNonNull;

import io.nemcon.server.config.DiscoveryConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.handshake.HttpsCertificate;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port on which a node serves Eureka's or Consul's clients. Thread-safe. */
public final class ClientPort {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);

    private final DiscoveryConfig.Port config;
    private final Networks allowed;
    private final @Nullable SSLContext tls;
    private final OpenConnections connections;
    private volatile @Nullable HttpListener listener;

    /**
     * Creates the port, which is not open before {@link #start}.
     *
     * @throws WireException if its certificate or key is not usable
     */
    public ClientPort(DiscoveryConfig.Port config, LongSupplier budgetBytes) {
        this.config = config;
        this.allowed = new Networks(config.allow());
        Path certificate = config.certificate();
        Path privateKey = config.privateKey();
        this.tls = certificate == null || privateKey == null ? null : HttpsCertificate.context(certificate, privateKey);
        this.connections = new OpenConnections(config, budgetBytes);
    }

    /**
     * Begins to listen. Called once.
     *
     * @throws WireException if it cannot listen; the message says what to do
     */
    public void start(EventLoop loop, Routes routes) {
        WireEndpoint listen = requireNonNull(config.listen());
        HttpListener.Limits limits = new HttpListener.Limits(
                config.name() + ".maxHeaderBytes", config.limits().headerBytesMax(), HttpLimits.BODY_BYTES_MAX);
        try {
            HttpListener bound = new HttpListener(
                    loop,
                    new InetSocketAddress(listen.host(), listen.port()),
                    tls,
                    connections,
                    limits,
                    this::closeUnlessAllowed);
            listener = bound;
            bound.start(new RouteDispatcher(connections, routes)::dispatch);
        } catch (IOException failed) {
            throw new WireException(
                    WireStatus.UNAVAILABLE,
                    "cannot listen on " + listen + " (" + failed + "): free the port, or change " + config.name()
                            + ".listen",
                    failed);
        }
        LOG.info("{} clients can connect to {}{}", config.name(), listen, tls == null ? "" : " with TLS");
    }

    private void closeUnlessAllowed(SocketChannel channel) {
        if (!allowed.admit(channel.remoteAddress().getAddress())) {
            connections.refuse(channel, "its address is not in " + config.name() + ".allow");
        }
    }

    /** Returns the prefix of the port's keys. */
    public String name() {
        return config.name();
    }

    public int connections() {
        return connections.count.get();
    }

    public long requests() {
        return connections.requests.get();
    }

    /** Returns how often a client was disconnected, or got another error than "not found". */
    public long refusals() {
        return connections.refusals.get();
    }

    /** Begins to close the port and its connections. The future completes when they are closed. */
    public CompletableFuture<Void> close() {
        HttpListener bound = listener;
        return bound == null ? CompletableFuture.completedFuture(null) : bound.close();
    }
}
