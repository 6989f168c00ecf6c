package io.nemcon.spring.boot.locking;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attempts one job whenever it may be due, until it is stopped. It never reads this machine's wall clock. Thread-safe.
 *
 * <p>A run is never interrupted, because it may be inside a JDBC driver. So that a hung run cannot keep the JVM alive
 * after the application has shut down, the job's thread is a daemon. A second thread, which is no daemon and only waits,
 * keeps an application alive that has nothing but jobs, as Spring's scheduler does.
 */
final class JobThread {

    private static final Logger LOG = LoggerFactory.getLogger(JobThread.class);

    /** Limit of the time between two attempts, so that a step of the database's clock is noticed. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    /** Pause after a failure. It doubles with each further one. */
    private static final Duration RETRY_FIRST = Duration.ofSeconds(1);

    private final JobTransaction job;
    private final Thread thread;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Completes when the job's thread has ended, or was abandoned. */
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    JobThread(JobTransaction job) {
        this.job = job;
        this.thread = new Thread(this::run, "nemcon-job-" + job.name());
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
        Thread keepAlive = new Thread(released::join, thread.getName() + "-keep-alive");
        keepAlive.setDaemon(false);
        keepAlive.start();
    }

    /** Lets a run finish that is under way, and begins no other. The result completes when the thread is done. */
    CompletableFuture<Void> stop() {
        stopping.countDown();
        return ended;
    }

    /** Stops waiting for a run that has not finished in time. */
    void abandon() {
        stopping.countDown();
        released.complete(null);
    }

    private void run() {
        try {
            Duration retry = RETRY_FIRST;
            Duration pause = Duration.ZERO;
            while (!stopping.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    pause = limited(job.runIfDue(() -> stopping.getCount() == 0));
                    retry = RETRY_FIRST;
                } catch (SQLException
                        | InterruptedException
                        | RuntimeException
                        | Error failed) { // none may end the loop
                    LOG.error(
                            "The job {} failed; this instance tries again in {} s",
                            job.name(),
                            retry.toSeconds(),
                            failed);
                    pause = retry;
                    retry = limited(retry.multipliedBy(2));
                }
                if (stopping.getCount() > 0) {
                    Thread.interrupted(); // the method may have left the flag set
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            released.complete(null);
            ended.complete(null);
        }
    }

    private static Duration limited(Duration pause) {
        return pause.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : pause;
    }
}
