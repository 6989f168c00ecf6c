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
import java.util.function.LongSupplier;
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

    /** The number of rounds that run concurrently while none is slow or overdue. */
    static final int NORMAL_CONCURRENCY = 8;

    private static final long SLOW_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long OVERDUE_CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * How long a woken job may wait for a thread before it is overdue. A scheduled job may wait for a third of its
     * interval.
     */
    private static final long OVERDUE_AFTER_WAKE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int OVERDUE_INTERVAL_DIVISOR = 3;

    /** Longer than the usual interval of rounds, so that a single agent keeps its thread. */
    private static final long THREAD_KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_DELAY_MS = 1_000;

    private final Host host;
    private final Host.Timer timer;
    private final NeededTimer overdueCheckTimer;

    /** Guards the fields below, and those of all jobs and runners. */
    private final Object lock = new Object();

    private final NavigableSet<Job> readyJobs = new TreeSet<>(AgentThreads::compareByDeadline);
    private final Set<Job> runningJobs = new LinkedHashSet<>();

    /** The most recently used runner comes first, so that the other threads can time out. */
    private final Deque<Runner> idleRunners = new ArrayDeque<>();

    private long jobsCreated;
    private long threadsStarted;
    private boolean closed;

    /**
     * @param timer starts the rounds and their threads; {@link #close} does not close it
     */
    AgentThreads(Host host, Host.Timer timer) {
        this.host = host;
        this.timer = timer;
        this.overdueCheckTimer =
                new NeededTimer(timer, OVERDUE_CHECK_INTERVAL_NANOS, this::hasReadyJobs, this::dispatchOverdueJobs);
    }

    /**
     * Adds a job, which first runs when it is woken.
     *
     * @param round runs one recovery round and returns the milliseconds until the next one; never called concurrently
     */
    Job addJob(LongSupplier round) {
        synchronized (lock) {
            return new Job(round, jobsCreated++);
        }
    }

    /** The recurring task that runs the recovery rounds of one agent. */
    final class Job {
        private final LongSupplier round;
        private final long creationOrder;

        /** Counts the started rounds, so that a timer task that was scheduled before the latest round does nothing. */
        private long roundsStarted;

        private long startDeadlineNanos;
        private long startedNanos;
        private @Nullable Runner runner;
        private boolean wokenWhileRunning;
        private boolean cancelled;
        private final CompletableFuture<Void> stopped = new CompletableFuture<>();

        private Job(LongSupplier round, long creationOrder) {
            this.round = round;
            this.creationOrder = creationOrder;
        }

        /** Starts the next round soon, or after the one that is running. Never blocks. */
        void wake() {
            synchronized (lock) {
                if (runner == null) {
                    becomeReady(this, OVERDUE_AFTER_WAKE_NANOS);
                } else {
                    wokenWhileRunning = true;
                }
            }
            // Dispatch on the timer, because the caller may be an event loop.
            timer.schedule(AgentThreads.this::dispatchReadyJobs, 0);
        }

        /**
         * Interrupts the running round at its next wait for the coordinator, and starts no further round. A call to a
         * driver is not interrupted. The returned future completes when no round is running.
         */
        CompletableFuture<Void> cancel() {
            synchronized (lock) {
                cancelled = true;
                readyJobs.remove(this);
                if (runner == null) {
                    stopped.complete(null);
                } else {
                    runner.interrupt();
                }
            }
            return stopped;
        }
    }

    /** A pool thread, which runs one job at a time. */
    private final class Runner {
        private Host.@Nullable Worker thread;
        private @Nullable Job job;
        private CompletableFuture<Void> wakeSignal = new CompletableFuture<>();

        /** An interrupted thread takes no further job, because the pending interrupt could abort that job. */
        private boolean interrupted;

        private void interrupt() {
            interrupted = true;
            Objects.requireNonNull(thread).interrupt();
        }

        private void run() {
            for (Job next = awaitNextJob(); next != null; next = awaitNextJob()) {
                run(next);
            }
        }

        private void run(Job current) {
            long waitMs = RETRY_DELAY_MS;
            boolean completedNormally = false;
            try {
                waitMs = current.round.getAsLong();
                completedNormally = true;
            } finally {
                onRoundFinished(this, current, waitMs, completedNormally);
            }
        }

        /** Waits for a job. Returns null if the thread is to end. */
        private @Nullable Job awaitNextJob() {
            CompletableFuture<Void> signal;
            synchronized (lock) {
                signal = wakeSignal;
            }
            try {
                host.await(signal, THREAD_KEEP_ALIVE_NANOS);
            } catch (InterruptedException | ExecutionException | TimeoutException notSignalled) {
                // A job may have been assigned anyway, which is checked below.
            }
            synchronized (lock) {
                idleRunners.remove(this);
                return job;
            }
        }
    }

    private static int compareByDeadline(Job one, Job other) {
        int byTime = Long.signum(one.startDeadlineNanos - other.startDeadlineNanos);
        return byTime != 0 ? byTime : Long.compare(one.creationOrder, other.creationOrder);
    }

    private void becomeReady(Job job, long delayNanos) {
        if (job.cancelled || closed) {
            return;
        }
        long startDeadlineNanos = host.nanoTime() + delayNanos;
        if (!readyJobs.remove(job) || startDeadlineNanos - job.startDeadlineNanos < 0) {
            job.startDeadlineNanos = startDeadlineNanos;
        }
        readyJobs.add(job);
    }

    /** Starts ready jobs up to the normal concurrency, and beyond that at most {@code overdueMax} overdue jobs. */
    private void dispatch(int overdueMax) {
        long nowNanos = host.nanoTime();
        long free = NORMAL_CONCURRENCY
                - runningJobs.stream()
                        .filter(job -> nowNanos - job.startedNanos < SLOW_ROUND_NANOS)
                        .count();
        try {
            for (; free > 0 && !readyJobs.isEmpty(); free--) {
                startRound(readyJobs.first(), nowNanos);
            }
            for (int remaining = overdueMax; remaining > 0 && hasOverdueJob(nowNanos); remaining--) {
                startRound(readyJobs.first(), nowNanos);
            }
        } finally {
            if (!readyJobs.isEmpty()) {
                overdueCheckTimer.wake();
            }
        }
    }

    private boolean hasOverdueJob(long nowNanos) {
        return !readyJobs.isEmpty() && nowNanos - readyJobs.first().startDeadlineNanos >= 0;
    }

    /** Runs the job on an idle or new thread. The job stays ready if no thread can be started. */
    private void startRound(Job job, long nowNanos) {
        Runner runner = idleRunners.pollFirst();
        if (runner == null) {
            runner = new Runner();
            runner.thread = host.start("nemcon-agent-" + ++threadsStarted, runner::run);
        }
        readyJobs.remove(job);
        runningJobs.add(job);
        job.roundsStarted++;
        job.startedNanos = nowNanos;
        job.runner = runner;
        runner.job = job;
        runner.wakeSignal.complete(null);
    }

    /**
     * @param completedNormally false if the round threw an exception, which ends its thread
     */
    private void onRoundFinished(Runner runner, Job job, long waitMs, boolean completedNormally) {
        synchronized (lock) {
            runningJobs.remove(job);
            job.runner = null;
            runner.job = null;
            if (completedNormally && !runner.interrupted && !closed) {
                runner.wakeSignal = new CompletableFuture<>();
                idleRunners.addFirst(runner);
            }
            scheduleNextRound(job, waitMs);
            dispatch(1);
        }
    }

    private void scheduleNextRound(Job job, long waitMs) {
        if (job.cancelled) {
            job.stopped.complete(null);
        } else if (job.wokenWhileRunning) {
            job.wokenWhileRunning = false;
            becomeReady(job, OVERDUE_AFTER_WAKE_NANOS);
        } else if (waitMs != UNTIL_WOKEN) {
            long waitNanos = TimeUnit.MILLISECONDS.toNanos(waitMs);
            long roundsStarted = job.roundsStarted;
            timer.schedule(() -> onRoundDue(job, roundsStarted, waitNanos / OVERDUE_INTERVAL_DIVISOR), waitNanos);
        }
    }

    private void onRoundDue(Job job, long roundsStarted, long delayNanos) {
        synchronized (lock) {
            if (job.roundsStarted == roundsStarted) {
                becomeReady(job, delayNanos);
                dispatch(0);
            }
        }
    }

    private boolean hasReadyJobs() {
        synchronized (lock) {
            return !readyJobs.isEmpty();
        }
    }

    private void dispatchReadyJobs() {
        synchronized (lock) {
            dispatch(0);
        }
    }

    private void dispatchOverdueJobs() {
        synchronized (lock) {
            dispatch(runningJobs.size());
        }
    }

    /** Starts no more rounds, and ends each thread as soon as it is idle. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            readyJobs.clear();
            idleRunners.forEach(runner -> runner.wakeSignal.complete(null));
            idleRunners.clear();
        }
    }
}
