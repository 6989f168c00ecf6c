package io.nemcon.cli.http;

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
 * The threads of an HTTP port. One that takes too long is interrupted, which also closes the connection that it reads
 * or writes. So a slow or silent client holds a thread for a while only. Thread-safe.
 */
final class HttpThreads implements Executor, AutoCloseable {

    /** Requests that are worked on at once. */
    private static final int REQUESTS_MAX = 32;

    private static final int REQUESTS_WAITING_MAX = 256;

    /** Streams have as many threads besides, so that they keep none from other requests. */
    static final int STREAMS_MAX = 64;

    private static final Duration READ_TIME = Duration.ofSeconds(10);

    private static final Duration ANSWER_TIME = Duration.ofSeconds(60);
    private static final Duration STREAM_TIME = Duration.ofHours(1);
    private static final long IDLE_SECONDS = 10;

    private static final ThreadLocal<@Nullable TimeLimit> LIMIT = new ThreadLocal<>();

    private final ThreadPoolExecutor threads;
    private final Semaphore streams = new Semaphore(STREAMS_MAX);
    private final ScheduledThreadPoolExecutor clock;

    private final Duration readTime;

    HttpThreads() {
        this(READ_TIME);
    }

    /** @param readTime how long a client may take to connect with TLS and to send its whole request */
    HttpThreads(Duration readTime) {
        this.readTime = readTime;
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

    /** Runs what reads a request and answers it. Throws if too many wait, and then the connection is closed. */
    @Override
    public void execute(Runnable request) {
        threads.execute(() -> {
            TimeLimit ofRequest = new TimeLimit(Thread.currentThread(), readTime);
            LIMIT.set(ofRequest);
            try {
                request.run();
            } finally {
                LIMIT.remove();
                ofRequest.end();
            }
        });
    }

    /** Called when the request of this thread was read: now the time for its answer begins. */
    void requestRead() {
        extend(ANSWER_TIME);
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
