package io.nemcon.wire.client;

import io.nemcon.wire.frame.IoThreads;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Event loops, shared by all clients in this process that want the same number of them. One application may have
 * hundreds of clients, and with loops of their own each message would wake up a thread. Nothing that runs on a loop
 * blocks, so clients do not hold each other up. Created with the first client, stopped with the last.
 */
final class SharedLoops {

    private static final long CLOSE_TIMEOUT_MS = 4_000;

    /** By number of threads; guarded by itself. */
    private static final Map<Integer, SharedLoops> ALL = new HashMap<>();

    private final int threads;
    private final EventLoopGroup group;
    private int clients;

    private SharedLoops(int threads) {
        this.threads = threads;
        this.group = IoThreads.create("client", threads);
    }

    /** Returns the loops for one more client, which has to {@link #leave} them. */
    static SharedLoops join(int threads) {
        synchronized (ALL) {
            SharedLoops loops = ALL.computeIfAbsent(threads, SharedLoops::new);
            loops.clients++;
            return loops;
        }
    }

    /** Returns new loops that no other client will join. The client has to {@link #leave} them. */
    static SharedLoops exclusive(int threads) {
        SharedLoops loops = new SharedLoops(threads);
        synchronized (ALL) {
            loops.clients++;
        }
        return loops;
    }

    EventLoopGroup group() {
        return group;
    }

    /**
     * Called once by each client. Returns when all that it has left to the loops so far is done, unless called on one
     * of them.
     */
    void leave() {
        boolean last;
        synchronized (ALL) {
            last = --clients == 0;
            if (last) {
                ALL.remove(threads, this);
            }
        }
        if (last) {
            IoThreads.stop(group);
        } else if (!IoThreads.isOneOf(group)) {
            for (EventExecutor loop : group) {
                loop.submit(() -> {}).awaitUninterruptibly(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        }
    }
}
