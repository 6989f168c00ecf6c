package io.nemcon.node.host;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The machine that a process runs on: clock, threads, waiting, random numbers. Thread-safe. Code waits only through
 * these methods, and never while it holds a lock: a simulated machine runs one of its threads at a time.
 */
public interface Host {

    /** Timeout of each single wait in {@link #awaitDone}. Any length will do. */
    long AWAIT_DONE_STEP_NANOS = TimeUnit.HOURS.toNanos(1);

    /** The real machine. */
    static Host real() {
        return RealHost.INSTANCE;
    }

    /** Monotonic, as {@link System#nanoTime}: only differences mean something. */
    long nanoTime();

    /** Wall clock, in milliseconds since 1970. May jump. */
    long currentTimeMillis();

    /** A random number that can't be guessed. */
    long randomLong();

    /** Creates a timer with one daemon thread. */
    Timer timer(String name);

    /**
     * Creates a pool of daemon threads, which are started as they are needed and end when idle.
     *
     * @param waitingMax tasks that may wait for a thread; with 0 a task is started at once or not taken
     */
    Workforce workforce(String name, int threadsMax, int waitingMax);

    /**
     * Like {@link #workforce}, but everybody in this process who asks for the same name shares the threads. For
     * occasional work of many clients, which would otherwise need hundreds of threads. The tasks should be short, or
     * blocked: a second thread starts only after no task was started for some milliseconds.
     */
    default Workforce sharedWorkforce(String name, int threadsMax, int waitingMax) {
        return workforce(name, threadsMax, waitingMax);
    }

    /** Starts a daemon thread. */
    Worker start(String name, Runnable body);

    /**
     * Waits for a future, at most for the given time.
     *
     * @throws InterruptedException if this thread was interrupted; the future stays as it is
     */
    <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException;

    /** Waits until the future is done, however it ends and however long that takes. An interrupt is kept for later. */
    default void awaitDone(CompletableFuture<?> future) {
        boolean interrupted = false;
        while (!future.isDone()) {
            try {
                await(future, AWAIT_DONE_STEP_NANOS);
            } catch (InterruptedException later) {
                interrupted = true;
            } catch (ExecutionException | CancellationException | TimeoutException endedOrNotYet) {
                // the loop's condition tells which
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sleeps for the given time. */
    void sleep(long nanos) throws InterruptedException;

    /** Runs tasks one after another, at their time. A task that throws is logged, and the next ones run. */
    interface Timer extends AutoCloseable {

        /**
         * Runs the task once, after the delay. Returns false if the timer is closed. Of two tasks that are due at the
         * same time, the one that was scheduled first runs first.
         */
        boolean schedule(Runnable task, long delayNanos);

        /**
         * Runs the task again and again: the interval passes before the first run, and between the end of one and the
         * next. Does nothing if the timer is closed.
         */
        void repeat(Runnable task, long intervalNanos);

        /** Drops the tasks that have not begun, and interrupts a running one as {@link Worker#interrupt} does. */
        @Override
        void close();
    }

    /** Runs tasks in parallel. */
    interface Workforce extends AutoCloseable {

        /** Returns false if no thread is free and no more may wait, or if it is closed. */
        boolean execute(Runnable task);

        /** Takes no more tasks. Those that were taken are still run. */
        @Override
        void close();
    }

    /** A thread that was started. */
    interface Worker {

        /**
         * Makes the thread's current or next wait throw {@link InterruptedException}. Only {@link Host#await}, {@link
         * Host#sleep} and {@link #awaitEnd} are affected. Other code never sees an interrupt, because an embedded
         * database closes its files when a thread is interrupted inside its driver.
         */
        void interrupt();

        /** Waits for the thread's end, at most for the given time. Returns false if it still runs. */
        boolean awaitEnd(long nanos) throws InterruptedException;
    }
}
