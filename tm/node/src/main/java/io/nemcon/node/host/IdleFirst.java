package io.nemcon.node.host;

import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Queue of a thread pool that prefers idle threads, then new ones, and lets tasks wait only when the pool has all its
 * threads. With the JDK's queues a pool starts a new thread for each of its first tasks though all others are idle, or
 * starts none while there is room to wait. Use it with {@link #letWait} as the handler of rejected tasks.
 */
final class IdleFirst extends LinkedTransferQueue<Runnable> {

    private static final long serialVersionUID = 1L;

    private final int waitingMax;
    private final AtomicInteger waiting = new AtomicInteger();

    IdleFirst(int waitingMax) {
        this.waitingMax = waitingMax;
    }

    /** Called by the pool. After false it starts a thread or, if it may not, rejects the task. */
    @Override
    public boolean offer(Runnable task) {
        return tryTransfer(task);
    }

    static void letWait(Runnable task, ThreadPoolExecutor pool) {
        IdleFirst queue = (IdleFirst) pool.getQueue();
        if (queue.waiting.incrementAndGet() > queue.waitingMax) {
            queue.waiting.decrementAndGet();
            throw new RejectedExecutionException("limit waitingMax of " + queue.waitingMax + " reached: too"
                    + " many tasks are waiting for a thread");
        }
        Runnable counted = () -> {
            queue.waiting.decrementAndGet();
            task.run();
        };
        if (!pool.isShutdown()) {
            queue.put(counted);
            if (!pool.isShutdown() || !queue.remove(counted)) { // after a shutdown no thread might take it
                return;
            }
        }
        queue.waiting.decrementAndGet();
        throw new RejectedExecutionException("closed");
    }
}
