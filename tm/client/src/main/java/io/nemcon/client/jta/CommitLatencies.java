package io.nemcon.client.jta;

import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether an embedded ledger commits a transaction sooner than a last resource does.
 *
 * <p>A last resource commit has three steps one after the other: the others prepare, the last resource commits, and the
 * others commit. With the ledger, all databases prepare side by side and then commit side by side, and a local write
 * lies in between. That saves a round trip but sends one more statement, so it pays only if databases are far away.
 *
 * <p>The comparison uses the shortest time that a step has ever taken, which load and pauses do not inflate. Both ways
 * are equally safe, so a wrong answer costs only time. It reads no clock, and is thread-safe.
 */
final class CommitLatencies {

    /** Commits of a database that are measured before it can count as far away. */
    static final int DATABASE_SAMPLES_MIN = 1_000;

    /** Decisions of the ledger that are measured before it can count as too slow. */
    static final int LEDGER_SAMPLES_MIN = 100;

    /** Time that the ledger has to save, to be worth the additional statement. */
    static final long SAVING_MIN_NANOS = 500_000;

    /** Databases that are measured. Further ones count as near. */
    private static final int DATABASES_MAX = 10_000;

    private static final class Shortest {
        private final int samplesMin;
        private int samples;
        private long shortestNanos = Long.MAX_VALUE;

        /** 0 until there are enough samples. */
        private volatile long nanos;

        Shortest(int samplesMin) {
            this.samplesMin = samplesMin;
        }

        synchronized void add(long tookNanos) {
            shortestNanos = Math.min(shortestNanos, tookNanos);
            samples = Math.min(samples + 1, samplesMin);
            nanos = samples == samplesMin ? shortestNanos : 0;
        }
    }

    private final Map<ResourceName, Shortest> databases = new ConcurrentHashMap<>();
    private final Shortest ledger = new Shortest(LEDGER_SAMPLES_MIN);

    /** Notes the duration of a step that waited for a forced write of this database, and perhaps of others. */
    void addDatabaseStep(ResourceName database, long nanos) {
        if (databases.size() < DATABASES_MAX || databases.containsKey(database)) {
            databases
                    .computeIfAbsent(database, first -> new Shortest(DATABASE_SAMPLES_MIN))
                    .add(nanos);
        }
    }

    /** Notes the time that the ledger took for a decision. */
    void addLedgerStep(long nanos) {
        ledger.add(nanos);
    }

    /** @param others the other databases that the transaction has written to */
    boolean isLedgerFasterThan(ResourceName lastResource, List<ResourceName> others) {
        long last = nanosOf(lastResource);
        long slowestOther = 0;
        for (ResourceName other : others) {
            slowestOther = Math.max(slowestOther, nanosOf(other));
        }
        long byLastResource = 2 * slowestOther + last;
        long byLedger = 2 * Math.max(slowestOther, last) + ledger.nanos;
        return byLastResource - byLedger > SAVING_MIN_NANOS;
    }

    private long nanosOf(ResourceName database) {
        Shortest known = databases.get(database);
        return known == null ? 0 : known.nanos;
    }
}
