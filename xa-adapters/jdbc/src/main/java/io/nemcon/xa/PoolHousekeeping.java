package io.nemcon.xa;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the periodic tasks of all connection pools, for which HikariCP would start a thread in each pool. One thread keeps
 * the time and hands each task to another, because a keepalive blocks while its database hangs. A pool cancels its tasks
 * when it closes, and the threads end when there are none, so this is never shut down. Thread-safe.
 */
final class PoolHousekeeping extends ScheduledThreadPoolExecutor {

    static final PoolHousekeeping SHARED = new PoolHousekeeping();

    private static final long IDLE_SECONDS = 2;
    private static final Duration END_TIMEOUT = Duration.ofMillis(200);

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /** Limited by the number of tasks: one for each pool, and up to three for each connection. */
    private final ThreadPoolExecutor workers = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), named("nemcon-pool-task"));

    PoolHousekeeping() {
        super(1);
        setThreadFactory(named("nemcon-pool-timer"));
        setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        allowCoreThreadTimeOut(true);
    }

    private ThreadFactory named(String name) {
        return work -> {
            Thread thread = new Thread(null, work, name, 0, false);
            threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
            threads.add(thread);
            thread.setDaemon(true);
            thread.setContextClassLoader(PoolHousekeeping.class.getClassLoader()); // it outlives the first pool's owner
            return thread;
        };
    }

    /** Ends the threads at once if no pool is left, because a container looks for them when an application has stopped. */
    synchronized void onPoolClosed() {
        if (!getQueue().isEmpty()) {
            return;
        }
        setIdleMillis(1);
        try {
            for (Thread thread : threads) {
                thread.join(END_TIMEOUT.toMillis());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            setIdleMillis(TimeUnit.SECONDS.toMillis(IDLE_SECONDS));
        }
    }

    private void setIdleMillis(long millis) {
        setKeepAliveTime(millis, TimeUnit.MILLISECONDS);
        workers.setKeepAliveTime(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    protected <V> RunnableScheduledFuture<V> decorateTask(Runnable runnable, RunnableScheduledFuture<V> task) {
        return new HandedOver<>(task);
    }

    /** A task that runs on a worker. A periodic one schedules itself again when it has ended there. */
    private final class HandedOver<V> implements RunnableScheduledFuture<V> {
        private final RunnableScheduledFuture<V> task;

        /** The threads that open a pool's connections inherit it, and drivers load their plug-ins with it. */
        private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

        HandedOver(RunnableScheduledFuture<V> task) {
            this.task = task;
        }

        @Override
        public void run() {
            workers.execute(() -> {
                Thread.currentThread().setContextClassLoader(loader);
                task.run();
            });
        }

        /** Removes it at once, or it would keep its pool in memory until it is due. Never interrupts a keepalive. */
        @Override
        public boolean cancel(boolean mayInterrupt) {
            boolean cancelled = task.cancel(false);
            remove(this);
            return cancelled;
        }

        @Override
        public boolean isPeriodic() {
            return task.isPeriodic();
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return task.getDelay(unit);
        }

        @Override
        public int compareTo(Delayed other) {
            return task.compareTo(other instanceof HandedOver<?> handedOver ? handedOver.task : other);
        }

        @Override
        public boolean isCancelled() {
            return task.isCancelled();
        }

        @Override
        public boolean isDone() {
            return task.isDone();
        }

        @Override
        public V get() throws InterruptedException, ExecutionException {
            return task.get();
        }

        @Override
        public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            return task.get(timeout, unit);
        }
    }
}
