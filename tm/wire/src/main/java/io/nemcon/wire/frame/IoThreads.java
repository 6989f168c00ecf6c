package io.nemcon.wire.frame;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates event loops on daemon threads with telling names, and names the socket classes for them. On Linux they are
 * Netty's native ones, if those are on the class path: they wake up and send with fewer system calls, which is most of
 * what a group's small messages cost.
 */
public final class IoThreads {

    private static final long STOP_MS = 2_000;

    /** The server's jar has it, beside that for ARM. An attempt to load it without that jar makes the JVM warn. */
    private static final String NATIVE_LIBRARY =
            "META-INF/native/libio_nemcon_wire_shaded_netty_transport_native_epoll_x86_64.so";

    private static final boolean NATIVE =
            IoThreads.class.getClassLoader().getResource(NATIVE_LIBRARY) != null && Epoll.isAvailable();

    private IoThreads() {}

    public static EventLoopGroup create(String role, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, factory(role), NATIVE ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    public static Class<? extends ServerChannel> serverSocket() {
        return NATIVE ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    public static Class<? extends Channel> socket() {
        return NATIVE ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Creates threads called {@code nemcon-wire-role-1} and so on. */
    public static ThreadFactory factory(String role) {
        AtomicInteger made = new AtomicInteger();
        return task -> {
            Thread thread = new FastThreadLocalThread(task, "nemcon-wire-" + role + "-" + made.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Stops the loops and waits for their end, unless called on one of them. */
    public static void stop(EventLoopGroup group) {
        group.shutdownGracefully(0, STOP_MS, TimeUnit.MILLISECONDS);
        if (!isOneOf(group)) {
            group.terminationFuture().awaitUninterruptibly(2 * STOP_MS);
        }
    }

    /** Whether this thread is one of the group's. */
    public static boolean isOneOf(EventLoopGroup group) {
        for (EventExecutor loop : group) {
            if (loop.inEventLoop()) {
                return true;
            }
        }
        return false;
    }
}
