package io.nemcon.daemon.http;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads that answer the requests of an HTTP port. One that takes too long is interrupted. Thread-safe.
 */
final class HttpThreads implements Executor, AutoCloseable {

    /** Requests that are worked on at once. */
    private static final int REQUESTS_MAX = 32;

    private static final int REQUESTS_WAITING_MAX = 256;

    /** Streams have as many threads besides, so that they keep none from other requests. */
    static final int STREAMS_MAX = 64;

    private static final Duration ANSWER_TIME = Duration.ofSeconds(60);
    private static final Duration STREAM_TIME = Duration.ofHours(1);
    private static final long IDLE_SECONDS = 10;

    private static final ThreadLocal<@Nullable TimeLimit> LIMIT = new ThreadLocal<>();

    private final ThreadPoolExecutor threads;
    private final Semaphore streams = new Semaphore(STREAMS_MAX);
    private final ScheduledThreadPoolExecutor clock;

    HttpThreads() {
        threads = new ThreadPoolExecutor(
                REQUESTS_MAX + STREAMS_MAX,
                REQUESTS_MAX + STREAMS_MAX,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(REQUESTS_WAITING_MAX),
                named("nemcon-http-"));
        threads.allowCoreThreadTimeOut(true);
        clock = new ScheduledThreadPoolExecutor(
                1, named("nemcon-http-clock-"), new ThreadPoolExecutor.DiscardPolicy()); // once closed
        clock.setRemoveOnCancelPolicy(true);
    }

    private static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Runs what answers a request. Throws if too many wait. */
    @Override
    public void execute(Runnable request) {
        threads.execute(() -> {
            TimeLimit ofRequest = new TimeLimit(Thread.currentThread(), ANSWER_TIME);
            LIMIT.set(ofRequest);
            try {
                request.run();
            } finally {
                LIMIT.remove();
                ofRequest.end();
            }
        });
    }

    /** Returns an action that interrupts this thread, as long as it still works on its current request. */
    Runnable interrupter() {
        TimeLimit ofRequest = LIMIT.get();
        return ofRequest == null ? () -> {} : ofRequest;
    }

    private static void extend(Duration time) {
        TimeLimit ofRequest = LIMIT.get();
        if (ofRequest != null) {
            ofRequest.extend(time);
        }
    }

    /**
     * Called when the answer of this thread goes on for as long as somebody listens. Returns false if too many do so;
     * otherwise {@link #streamEnded} has to be called afterwards.
     */
    boolean streamBegins() {
        boolean free = streams.tryAcquire();
        if (free) {
            extend(STREAM_TIME);
        }
        return free;
    }

    void streamEnded() {
        streams.release();
    }

    /** Interrupts everything at once. */
    @Override
    public void close() {
        threads.shutdownNow();
        clock.shutdownNow();
    }

    /** Interrupts a thread when its time is over, and never afterwards. */
    private final class TimeLimit implements Runnable {

        private final Thread thread;
        private Future<?> due;
        private boolean ended;

        TimeLimit(Thread thread, Duration time) {
            this.thread = thread;
            this.due = clock.schedule(this, time.toMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public synchronized void run() {
            if (!ended) {
                thread.interrupt();
            }
        }

        synchronized void extend(Duration time) {
            due.cancel(false);
            due = clock.schedule(this, time.toMillis(), TimeUnit.MILLISECONDS);
        }

        synchronized void end() {
            ended = true;
            due.cancel(false);
            Thread.interrupted(); // the next task of this thread is not meant
        }
    }
}
