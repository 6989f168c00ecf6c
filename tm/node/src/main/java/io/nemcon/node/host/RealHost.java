package io.nemcon.node.host;

import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This JVM's clock and threads. */
final class RealHost implements Host {

    static final RealHost INSTANCE = new RealHost();

    private static final Logger LOG = LoggerFactory.getLogger(RealHost.class);
    private static final long IDLE_SECONDS = 30;

    private final SecureRandom random = new SecureRandom();
    private final SharedWorkforces shared = new SharedWorkforces();

    private RealHost() {}

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long randomLong() {
        return random.nextLong();
    }

    @Override
    public Timer timer(String name) {
        return new RealTimer(name);
    }

    @Override
    public Workforce workforce(String name, int threadsMax, int waitingMax) {
        return new RealWorkforce(name, threadsMax, waitingMax);
    }

    @Override
    public Workforce sharedWorkforce(String name, int threadsMax, int waitingMax) {
        return shared.join(
                name,
                made -> new HelpedThread(
                        workforce(made, threadsMax, 0), threadsMax, waitingMax, timer(made + "-help")));
    }

    @Override
    public Worker start(String name, Runnable body) {
        HostThread thread = new HostThread(name, body);
        thread.start();
        return new RealWorker(thread);
    }

    @Override
    public <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        HostThread thread = HostThread.beginWait();
        boolean interrupted = false;
        try {
            return future.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
            throw e;
        } finally {
            HostThread.endWait(thread, interrupted);
        }
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        interruptibly(() -> TimeUnit.NANOSECONDS.sleep(nanos));
    }

    private interface Wait {
        void run() throws InterruptedException;
    }

    private static void interruptibly(Wait wait) throws InterruptedException {
        HostThread thread = HostThread.beginWait();
        boolean interrupted = false;
        try {
            wait.run();
        } catch (InterruptedException e) {
            interrupted = true;
            throw e;
        } finally {
            HostThread.endWait(thread, interrupted);
        }
    }

    private static Thread daemon(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        return thread;
    }

    private static final class RealTimer implements Timer {

        private final String name;
        private final ScheduledThreadPoolExecutor executor;

        /** Null until the first task is scheduled. */
        private volatile @Nullable HostThread thread;

        private volatile boolean closed;

        RealTimer(String name) {
            this.name = name;
            this.executor = new ScheduledThreadPoolExecutor(1, this::newThread);
            executor.setRemoveOnCancelPolicy(true);
            executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }

        private Thread newThread(Runnable body) {
            HostThread created = new HostThread(name, body);
            thread = created;
            return created;
        }

        @Override
        public boolean schedule(Runnable task, long delayNanos) {
            try {
                executor.schedule(guarded(task), delayNanos, TimeUnit.NANOSECONDS);
                return true;
            } catch (RejectedExecutionException rejected) {
                return false;
            }
        }

        @Override
        public void repeat(Runnable task, long intervalNanos) {
            try {
                executor.scheduleWithFixedDelay(guarded(task), intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException rejected) {
                LOG.debug("{} is closed: {}", name, rejected.getMessage());
            }
        }

        /** Logs what a task throws: one failing task must not end the periodic ones. */
        private Runnable guarded(Runnable task) {
            return () -> {
                try {
                    if (!closed) {
                        task.run();
                    }
                } catch (RuntimeException unexpected) {
                    LOG.error("a task of {} failed", name, unexpected);
                }
            };
        }

        @Override
        public void close() {
            closed = true;
            executor.shutdown();
            HostThread running = thread;
            if (running != null) {
                running.interruptWait();
            }
        }
    }

    private static final class RealWorkforce implements Workforce {

        private final ThreadPoolExecutor executor;

        RealWorkforce(String name, int threadsMax, int waitingMax) {
            AtomicInteger made = new AtomicInteger();
            ThreadFactory threads = body -> daemon(name + "-" + made.incrementAndGet(), body);
            this.executor = pool(threadsMax, waitingMax, threads);
            executor.allowCoreThreadTimeOut(true);
        }

        private static ThreadPoolExecutor pool(int threadsMax, int waitingMax, ThreadFactory threads) {
            if (waitingMax == 0) {
                return new ThreadPoolExecutor(
                        0, threadsMax, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
            }
            if (threadsMax == 1) {
                return new ThreadPoolExecutor(
                        1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(waitingMax), threads);
            }
            return new ThreadPoolExecutor(
                    0,
                    threadsMax,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new IdleFirst(waitingMax),
                    threads,
                    IdleFirst::letWait);
        }

        @Override
        public boolean execute(Runnable task) {
            try {
                executor.execute(task);
                return true;
            } catch (RejectedExecutionException fullOrClosed) {
                return false;
            }
        }

        @Override
        public void close() {
            executor.shutdown();
        }
    }

    private record RealWorker(HostThread thread) implements Worker {

        @Override
        public void interrupt() {
            thread.interruptWait();
        }

        @Override
        public boolean awaitEnd(long nanos) throws InterruptedException {
            interruptibly(() -> TimeUnit.NANOSECONDS.timedJoin(thread, nanos));
            return !thread.isAlive();
        }
    }
}
