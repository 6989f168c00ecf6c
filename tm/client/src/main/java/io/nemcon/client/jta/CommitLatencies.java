package io.nemcon.client.jta;

import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether an embedded ledger commits a transaction sooner than a last resource does.
 *
 * <p>A last resource commit has three steps one after the other: the others prepare, the last resource commits, and the
 * others commit. With the ledger, all databases prepare side by side and then commit side by side, and a local write
 * lies in between. That saves a round trip but sends one more statement, so it pays only if databases are far away
 * and have capacity to spare.
 *
 * <p>The distance is the shortest time that a step has ever taken, which load and pauses do not inflate. A database
 * whose recent steps took much longer than that is busy. Both ways are equally safe, so a wrong answer costs only time.
 * It reads no clock, and is thread-safe.
 */
final class CommitLatencies {

    private static final Logger LOG = LoggerFactory.getLogger(CommitLatencies.class);

    /** Commits of a database that are measured before it can count as far away. */
    static final int DATABASE_SAMPLES_MIN = 1_000;

    /** Decisions of the ledger that are measured before it can count as too slow. */
    static final int LEDGER_SAMPLES_MIN = 100;

    /** Time that the ledger has to save, to be worth the additional statement. */
    static final long SAVING_MIN_NANOS = 500_000;

    /** How many times longer than its shortest step the recent steps of a database take when it counts as busy. */
    private static final int BUSY_FACTOR = 3;

    /** Weight of the earlier steps against a new one, in the duration of recent steps. */
    private static final int SMOOTHING = 16;

    /** Databases that are measured. Further ones count as near. */
    private static final int DATABASES_MAX = 10_000;

    private static final class StepTimes {
        private final int samplesMin;
        private int samples;
        private long shortestNanos = Long.MAX_VALUE;

        private long recentNanos;
        private volatile boolean busy;

        /** Whether it was logged that the ledger decides instead. That may change with each commit, so it is logged once. */
        private final AtomicBoolean logged = new AtomicBoolean();

        /** The shortest duration; 0 until there are enough samples. */
        private volatile long nanos;

        StepTimes(int samplesMin) {
            this.samplesMin = samplesMin;
        }

        synchronized void add(long tookNanos) {
            shortestNanos = Math.min(shortestNanos, tookNanos);
            samples = Math.min(samples + 1, samplesMin);
            nanos = samples == samplesMin ? shortestNanos : 0;
            recentNanos += (tookNanos - recentNanos) / SMOOTHING;
            busy = recentNanos > BUSY_FACTOR * shortestNanos;
        }
    }

    private final Map<ResourceName, StepTimes> databases = new ConcurrentHashMap<>();
    private final StepTimes ledger = new StepTimes(LEDGER_SAMPLES_MIN);

    /** Notes the duration of a step that waited for a forced write of this database, and perhaps of others. */
    void addDatabaseStep(ResourceName database, long nanos) {
        if (databases.size() < DATABASES_MAX || databases.containsKey(database)) {
            databases
                    .computeIfAbsent(database, first -> new StepTimes(DATABASE_SAMPLES_MIN))
                    .add(nanos);
        }
    }

    /** Notes the time that the ledger took for a decision. */
    void addLedgerStep(long nanos) {
        ledger.add(nanos);
    }

    /** @param others the other databases that the transaction has written to */
    boolean isLedgerFasterThan(ResourceName lastResource, List<ResourceName> others) {
        StepTimes ofLast = databases.get(lastResource);
        if (ofLast == null || ofLast.busy) {
            return false;
        }
        long last = ofLast.nanos;
        long slowestOther = 0;
        for (ResourceName other : others) {
            slowestOther = Math.max(slowestOther, nanosOf(other));
        }
        long byLastResource = 2 * slowestOther + last;
        long byLedger = 2 * Math.max(slowestOther, last) + ledger.nanos;
        boolean faster = byLastResource - byLedger > SAVING_MIN_NANOS;
        if (faster && !ofLast.logged.getAndSet(true)) {
            LOG.info(
                    "resource {}: the embedded ledger now decides transactions instead of this database where that is"
                            + " faster, because a step of a commit takes at least {} microseconds there. The database"
                            + " decides again while it is busy",
                    lastResource,
                    last / 1_000);
        }
        return faster;
    }

    private long nanosOf(ResourceName database) {
        StepTimes known = databases.get(database);
        return known == null ? 0 : known.nanos;
    }
}
