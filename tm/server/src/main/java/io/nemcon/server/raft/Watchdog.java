package io.nemcon.server.raft;

import io.nemcon.core.text.Durations;
import io.nemcon.node.log.RestartNeededException;
import io.nemcon.server.raft.rpc.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node that cannot make progress. It has threads of its own, and needs none of JRaft's locks or queues to do
 * so: after an exception JRaft may keep a lock forever, while the node still refuses every vote.
 *
 * <p>An operation is stuck if it is found in progress at {@link #CHECKS_MAX} checks. Checks are counted instead of
 * time, and a check that is late itself is not counted. So a process that is suspended, collects garbage or gets no
 * processor is not taken for stuck, and neither is a thread that has a long queue and works through it.
 *
 * <p>Long before that, operations are slow: at {@link #SLOW_CHECKS_MIN} of the last {@link #CHECKS_MAX} checks, one was
 * still in progress since the check before. That is true of one that hangs, and of many that each take seconds.
 */
final class Watchdog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Generous, because a node with a large state may need many seconds for one snapshot. */
    static final int CHECKS_MAX = 60;

    static final int SLOW_CHECKS_MIN = 5;

    private static final long RECENT_CHECKS = (1L << CHECKS_MAX) - 1;

    /** One thread checks, and the other one runs the probe, which may block. */
    private static final int THREADS = 2;

    /** Operations of one kind, which run one at a time. */
    static final class Watched {
        private final String what;
        private final LongSupplier operation;
        private long seen;
        private int checks;

        /** A bit for each recent check, which is set if it found the same operation as the check before. */
        private volatile long delays;

        private Watched(String what, LongSupplier operation) {
            this.what = what;
            this.operation = operation;
        }

        /** May be called by any thread. */
        boolean isSlow() {
            return Long.bitCount(delays) >= SLOW_CHECKS_MIN;
        }

        private void record(boolean delayed) {
            boolean wasSlow = isSlow();
            long before = delays;
            delays = (before << 1 | (delayed ? 1 : 0)) & RECENT_CHECKS;
            if (isSlow() && !wasSlow) {
                LOG.warn("{} is taking seconds; this node stops if one does not finish", what);
            }
        }
    }

    private final long intervalNs;
    private final Consumer<Throwable> onFailure;
    private final List<Watched> watched = new ArrayList<>();
    private final ScheduledThreadPoolExecutor threads =
            new ScheduledThreadPoolExecutor(THREADS, DaemonThreads.named("nemcon-raft-watchdog"));
    private long checkedNs;

    /** @param onFailure called on a thread of the watchdog, possibly more than once */
    Watchdog(Duration interval, Consumer<Throwable> onFailure) {
        this.intervalNs = interval.toNanos();
        this.onFailure = onFailure;
    }

    /**
     * Adds something to watch. Must be called before {@link #start}.
     *
     * @param operation returns a number that identifies the operation in progress, or 0; must not block
     */
    Watched watch(String what, LongSupplier operation) {
        Watched added = new Watched(what, operation);
        watched.add(added);
        return added;
    }

    /** Begins to check, and to run the probe: it starts operations that an idle node would not have, and may block. */
    void start(Runnable probe) {
        threads.scheduleWithFixedDelay(() -> check(System.nanoTime()), 0, intervalNs, TimeUnit.NANOSECONDS);
        threads.scheduleWithFixedDelay(probe, 0, intervalNs, TimeUnit.NANOSECONDS);
    }

    /** Looks at each operation once. For one thread at a time. */
    void check(long nowNs) {
        boolean late = nowNs - checkedNs > 2 * intervalNs;
        checkedNs = nowNs;
        for (Watched one : watched) {
            long operation = one.operation.getAsLong();
            one.record(operation != 0 && operation == one.seen && !late);
            if (operation == 0 || operation != one.seen) {
                one.seen = operation;
                one.checks = 0;
            } else if (!late && ++one.checks == CHECKS_MAX) {
                onFailure.accept(new RestartNeededException(one.what + " has not finished for "
                        + Durations.rounded(TimeUnit.NANOSECONDS.toMillis(CHECKS_MAX * intervalNs))
                        + ", so this node cannot make progress: check its disk, then restart it"));
            }
        }
    }

    /** Reports a failure from any thread, whatever locks that thread holds. Does not block. */
    void report(Throwable cause) {
        try {
            threads.execute(() -> onFailure.accept(cause));
        } catch (RejectedExecutionException e) {
            LOG.debug("a failure while the log is closing is ignored", cause);
        }
    }

    /** Ends the checks. Does not wait for a probe that is blocked. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
