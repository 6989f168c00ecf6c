package io.nemcon.xa;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.undo.install.UndoCommandLine;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Refuses new transactions in a database whose undo log is damaged, since their work could not be undone for sure.
 * Every few seconds one caller checks the log over its own connection; all others use the result. Thread-safe.
 */
final class Intactness {

    private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Shorter while the log is damaged, so that a repair is noticed soon. */
    private static final long LOOK_AT_DAMAGE_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Checks that take long, as on MariaDB with hundreds of tables, are this many times their duration apart. */
    private static final int PAUSE_FACTOR = 10;

    private static final long PAUSE_MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ResourceName name;
    private final String url;
    private final AdaptedDatabase database;

    /** Time of the next check. */
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

    private volatile String damage = "";

    /** Duration of the last check. */
    private volatile long tookNanos;

    Intactness(ResourceName name, String url, AdaptedDatabase database) {
        this.name = name;
        this.url = url;
        this.database = database;
    }

    /**
     * Checks the undo log if that is due, over a connection just taken from the pool.
     *
     * @throws SQLException if no transaction may begin there; with state {@link Admission#REFUSED}
     */
    void check(Connection pooled) throws SQLException {
        long due = dueNanos.get();
        long now = System.nanoTime();
        if (now - due >= 0 && dueNanos.compareAndSet(due, now + LOOK_EVERY_NANOS)) {
            damage = database.damageOf(pooled);
            long took = System.nanoTime() - now;
            dueNanos.set(now + (damage.isEmpty() ? pauseAfter(tookNanos, took) : LOOK_AT_DAMAGE_EVERY_NANOS));
            tookNanos = took;
        }
        String known = damage;
        if (!known.isEmpty()) {
            throw new SQLException(
                    "resource " + name + " refuses transactions, because its undo log is damaged: "
                            + UndoCommandLine.addressed(known, url),
                    Admission.REFUSED);
        }
    }

    /** Returns the time until the next check, from the durations of the last two. One slow check changes nothing. */
    static long pauseAfter(long earlierNanos, long lastNanos) {
        return Math.max(LOOK_EVERY_NANOS, Math.min(PAUSE_FACTOR * Math.min(earlierNanos, lastNanos), PAUSE_MAX_NANOS));
    }
}
