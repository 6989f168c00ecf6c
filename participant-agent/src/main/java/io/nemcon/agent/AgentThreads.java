package io.nemcon.agent;

import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rounds of a process's recovery agents on shared threads. Thread-safe.
 *
 * <p>A few threads are enough for hundreds of idle resources. More are started when they are needed, up to one for each
 * agent, so that slow or hung databases do not hold up the others: a round that has run for long no longer counts as one
 * of the few, and while rounds are overdue, the number of threads doubles at each check. Idle threads end.
 *
 * <pre>
 * waiting  -its time comes, or wake-&gt;  ready
 * ready    -a thread takes it-&gt;        running
 * running  -its round ends-&gt;           waiting; ready if it was woken meanwhile
 * any      -cancel-&gt;                   cancelled
 * </pre>
 */
final class AgentThreads implements AutoCloseable {

    /** Returned by a round if the next one is to run only after {@link Job#wake}. */
    static final long UNTIL_WOKEN = Long.MAX_VALUE;

    /** Rounds that run at a time while none is slow or overdue. */
    static final int USUAL_THREADS = 8;

    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A round is overdue after it has waited for a thread for a third of its interval, or for this if it was woken. */
    private static final long WOKEN_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int INTERVAL_SHARE = 3;

    /** Longer than the usual interval of rounds, so that a single agent keeps its thread. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long AFTER_ERROR_MS = 1_000;

    private final Host host;
    private final Host.Timer timer;
    private final NeededTimer checks;

    /** Guards the fields below, and those of all jobs and runners. */
    private final ReentrantLock lock = new ReentrantLock();

    private final NavigableSet<Job> ready = new TreeSet<>(AgentThreads::byUrgency);
    private final Set<Job> running = new LinkedHashSet<>();

    /** The one that has waited for the shortest time is first, so that the others can end. */
    private final Deque<Runner> idle = new ArrayDeque<>();

    private long jobsCreated;
    private long threadsStarted;
    private boolean closed;

    /** @param timer starts the rounds and their threads; not closed with this */
    AgentThreads(Host host, Host.Timer timer) {
        this.host = host;
        this.timer = timer;
        this.checks = new NeededTimer(timer, CHECK_INTERVAL_NANOS, this::anyReady, this::check);
    }

    /**
     * Adds a job, which first runs when it is woken.
     *
     * @param round returns the milliseconds until the next one. Never runs twice at a time
     */
    Job add(LongSupplier round) {
        return locked(() -> new Job(round, jobsCreated++));
    }

    /** The rounds of one agent. */
    final class Job {
        private final LongSupplier round;
        private final long number;

        /** Counts the rounds that have begun, so that the timer's task of an earlier wait does nothing. */
        private long begun;

        private long overdueNanos;
        private long startedNanos;
        private @Nullable Runner runner;
        private boolean wokenMeanwhile;
        private boolean cancelled;
        private final CompletableFuture<Void> stopped = new CompletableFuture<>();

        private Job(LongSupplier round, long number) {
            this.round = round;
            this.number = number;
        }

        /** Starts the next round soon, or after the one that is running. Never blocks. */
        void wake() {
            runLocked(() -> {
                if (runner == null) {
                    becomeReady(this, WOKEN_DELAY_NANOS);
                } else {
                    wokenMeanwhile = true;
                }
            });
            timer.schedule(() -> runLocked(() -> dispatch(0)), 0); // the caller may be an event loop
        }

        /**
         * Ends the running round at its next wait for the group, and starts no other. A call of a driver is not
         * interrupted. Completes when no round runs any more.
         */
        CompletableFuture<Void> cancel() {
            runLocked(() -> {
                cancelled = true;
                ready.remove(this);
                if (runner == null) {
                    stopped.complete(null);
                } else {
                    runner.interrupt();
                }
            });
            return stopped;
        }
    }

    /** One thread. */
    private final class Runner {
        private Host.@Nullable Worker thread;
        private @Nullable Job job;
        private CompletableFuture<Void> called = new CompletableFuture<>();

        /** A thread that was interrupted takes no other job, which the interrupt might hit. */
        private boolean ending;

        private void interrupt() {
            ending = true;
            Objects.requireNonNull(thread).interrupt();
        }

        private void run() {
            for (Job next = next(); next != null; next = next()) {
                run(next);
            }
        }

        private void run(Job current) {
            long waitMs = AFTER_ERROR_MS;
            boolean returned = false;
            try {
                waitMs = current.round.getAsLong();
                returned = true;
            } finally {
                finished(this, current, waitMs, returned);
            }
        }

        /** Waits for a job. Returns null if the thread is to end. */
        private @Nullable Job next() {
            CompletableFuture<Void> call = locked(() -> called);
            try {
                host.await(call, IDLE_NANOS);
            } catch (InterruptedException | ExecutionException | TimeoutException notCalled) {
                // a job may have come all the same
            }
            lock.lock();
            try {
                idle.remove(this);
                return job;
            } finally {
                lock.unlock();
            }
        }
    }

    private static int byUrgency(Job one, Job other) {
        int byTime = Long.signum(one.overdueNanos - other.overdueNanos);
        return byTime != 0 ? byTime : Long.compare(one.number, other.number);
    }

    private void becomeReady(Job job, long delayNanos) {
        if (job.cancelled || closed) {
            return;
        }
        long overdueNanos = host.nanoTime() + delayNanos;
        if (!ready.remove(job) || overdueNanos - job.overdueNanos < 0) {
            job.overdueNanos = overdueNanos;
        }
        ready.add(job);
    }

    /** Starts ready rounds while few are running, and beyond that at most so many overdue ones. */
    private void dispatch(int overdueMax) {
        long nowNanos = host.nanoTime();
        long free = USUAL_THREADS
                - running.stream()
                        .filter(job -> nowNanos - job.startedNanos < SLOW_NANOS)
                        .count();
        try {
            for (; free > 0 && !ready.isEmpty(); free--) {
                start(ready.first(), nowNanos);
            }
            for (int left = overdueMax; left > 0 && isOverdue(nowNanos); left--) {
                start(ready.first(), nowNanos);
            }
        } finally {
            if (!ready.isEmpty()) {
                checks.wake();
            }
        }
    }

    private boolean isOverdue(long nowNanos) {
        return !ready.isEmpty() && nowNanos - ready.first().overdueNanos >= 0;
    }

    /** The job stays ready if no thread can be started. */
    private void start(Job job, long nowNanos) {
        Runner runner = idle.pollFirst();
        if (runner == null) {
            runner = new Runner();
            runner.thread = host.start("nemcon-agent-" + ++threadsStarted, runner::run);
        }
        ready.remove(job);
        running.add(job);
        job.begun++;
        job.startedNanos = nowNanos;
        job.runner = runner;
        runner.job = job;
        runner.called.complete(null);
    }

    /** @param returned false if the round has thrown, which ends its thread */
    private void finished(Runner runner, Job job, long waitMs, boolean returned) {
        runLocked(() -> {
            running.remove(job);
            job.runner = null;
            runner.job = null;
            if (returned && !runner.ending && !closed) {
                runner.called = new CompletableFuture<>();
                idle.addFirst(runner);
            }
            planNext(job, waitMs);
            dispatch(1);
        });
    }

    private void planNext(Job job, long waitMs) {
        if (job.cancelled) {
            job.stopped.complete(null);
        } else if (job.wokenMeanwhile) {
            job.wokenMeanwhile = false;
            becomeReady(job, WOKEN_DELAY_NANOS);
        } else if (waitMs != UNTIL_WOKEN) {
            long waitNanos = TimeUnit.MILLISECONDS.toNanos(waitMs);
            long begun = job.begun;
            timer.schedule(() -> due(job, begun, waitNanos / INTERVAL_SHARE), waitNanos);
        }
    }

    private void due(Job job, long begun, long delayNanos) {
        runLocked(() -> {
            if (job.begun == begun) {
                becomeReady(job, delayNanos);
                dispatch(0);
            }
        });
    }

    private boolean anyReady() {
        return locked(() -> !ready.isEmpty());
    }

    private void check() {
        runLocked(() -> dispatch(running.size()));
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void runLocked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    /** Starts no more rounds, and ends each thread as soon as it has none. */
    @Override
    public void close() {
        runLocked(() -> {
            closed = true;
            ready.clear();
            idle.forEach(runner -> runner.called.complete(null));
            idle.clear();
        });
    }
}
