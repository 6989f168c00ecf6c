package io.nemcon.protocols.zookeeper;

import static java.util.Objects.requireNonNull;

import io.nemcon.protocols.http.Networks;
import io.nemcon.server.TmServer;
import io.nemcon.server.access.PortRights;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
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
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port on which a node serves ZooKeeper's clients. It closes by itself when the tree stops. Thread-safe. */
public final class ZooKeeperPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 2;
    private static final String[] TLS_PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private final WireEndpoint listen;
    private final Networks allowed;
    private final @Nullable SSLContext tls;
    private final TreeService tree;
    private final Traffic traffic;
    private final Connections connections;
    private final FourLetterWords words;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("nemcon-zookeeper", true), NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(loop.next(), true);
    private final AtomicBoolean closing = new AtomicBoolean();

    /**
     * Creates the port, which is not open before {@link #start}.
     *
     * @param config has an address to listen on
     * @param tls made from the configuration's certificate and key; null if it has none
     */
    public ZooKeeperPort(ZooKeeperConfig config, @Nullable SSLContext tls, TmServer node) {
        this(config, tls, node, node.ledgerNode().budget()::bytes);
    }

    ZooKeeperPort(ZooKeeperConfig config, @Nullable SSLContext tls, TmServer node, LongSupplier budgetBytes) {
        this.traffic = new Traffic(new PortLimits(config.limits(), budgetBytes));
        this.listen = requireNonNull(config.listen());
        this.allowed = new Networks(config.allow());
        this.tls = tls;
        this.tree = node.tree();
        this.connections = new Connections(
                tree,
                traffic,
                new Logins(config.requireLogin(), config.login(), config.superuser()),
                new PortRights(node.credentials()::current),
                config.throttle(),
                this::shutDown);
        this.words =
                new FourLetterWords(tree, connections, node::membersIfLeading, listen.port(), config.requireLogin());
        node.credentials().onChange(() -> tree.execute(connections::credentialsChanged));
        node.watchZooKeeperPort(connections.capacity()::isNearlyFull);
    }

    /**
     * Begins to listen. Called once, after the node has started.
     *
     * @throws WireException if it cannot listen; the message says what to do
     */
    public void start() {
        traffic.limits.followBudget();
        tree.serve(connections);
        if (closing.get()) {
            return; // the tree has failed while the node read its log, and has logged that
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(new InetSocketAddress(listen.host(), listen.port()))
                .awaitUninterruptibly();
        if (!bound.isSuccess() && !closing.get()) {
            close();
            throw new WireException(
                    WireStatus.UNAVAILABLE,
                    "cannot listen on " + listen + " for ZooKeeper's clients (" + bound.cause()
                            + "): free the port, or change zookeeper.listen",
                    bound.cause());
        }
        channels.add(bound.channel());
        if (!closing.get()) {
            LOG.info("ZooKeeper's clients can connect to {}{}", listen, tls == null ? "" : " with TLS");
        }
    }

    private void accept(Channel channel) {
        ClientSocket socket = new ClientSocket(channel, traffic);
        channels.add(channel);
        channel.closeFuture().addListener(closed -> traffic.connections.decrementAndGet());
        if (traffic.connections.incrementAndGet() > traffic.limits.connectionsMax()) {
            socket.refuse(Traffic.limit("zookeeper.maxConnections", traffic.limits.connectionsMax()));
        } else if (!allowed.admit(socket.address().getAddress())) {
            socket.refuse("its address is not in zookeeper.allow");
        } else {
            if (tls != null) {
                SSLEngine engine = tls.createSSLEngine();
                engine.setUseClientMode(false);
                engine.setEnabledProtocols(TLS_PROTOCOLS);
                channel.pipeline().addLast(new SslHandler(engine));
            }
            Connection connection = new Connection(connections, tree, socket, traffic);
            channel.pipeline().addLast(new RequestDecoder(socket, connection, words, tree::executeForClient));
        }
    }

    public int connections() {
        return traffic.connections.get();
    }

    public int watches() {
        return connections.watchCount();
    }

    boolean isNearlyFull() {
        return connections.capacity().isNearlyFull();
    }

    public long watchBytes() {
        return connections.capacity().watchBytes();
    }

    public long watchBytesMax() {
        return traffic.limits.watchBytesMax();
    }

    /** Returns how many requests have arrived. */
    public long requests() {
        return traffic.received.get();
    }

    /** Returns how often a client was refused or disconnected, or has run into a limit. */
    public long refusals() {
        return traffic.refusals.get();
    }

    /** Returns how often a connection has waited for the next tick of the {@link Throttle}. */
    public long throttled() {
        return traffic.throttled.get();
    }

    /** Closes the sockets first, because a busy event loop can end without closing them. */
    private void shutDown() {
        if (closing.compareAndSet(false, true)) {
            channels.close().addListener(closed -> loop.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        }
    }

    /** Closes the port and its connections. Their sessions go on, so that the clients can attach at another node. */
    @Override
    public void close() {
        shutDown();
        loop.terminationFuture().awaitUninterruptibly(2 * CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
