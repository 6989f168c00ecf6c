package io.nemcon.xa.innodb.risk;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link RiskyObjects} of the databases that a data source writes to. They are read over a side connection,
 * because a query in the branch would take its snapshot. Thread-safe.
 */
final class RiskyObjectsCache {

    /** After this time the changes of other clients are looked for. */
    private static final long AGE_MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** What is younger than this counts as current. */
    private static final long CURRENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A statement waits for the catalog, so this is short. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** With more databases than this, the cache begins anew. */
    private static final int DATABASES_MAX = 10_000;

    private record Entry(RiskyObjects objects, long version, long readNanos) {}

    private final AdapterSettings settings;
    private final RiskRegistry risks;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong version = new AtomicLong();
    private final ReentrantLock reading = new ReentrantLock();
    private final AtomicBoolean refreshing = new AtomicBoolean();

    /** The databases whose latest read has failed. Guarded by {@link #reading}. */
    private final Set<String> unreadable = new HashSet<>();

    /** Whether the latest read has failed. No statement waits for the next one then. */
    private volatile boolean failing;

    RiskyObjectsCache(AdapterSettings settings) {
        this.settings = settings;
        this.risks = RiskRegistry.of(settings.risks());
    }

    void invalidate() {
        version.incrementAndGet();
    }

    /** Waits until an old entry has been read again, unless the catalog has just failed to answer. */
    RiskyObjects of(String database) {
        Entry entry = entries.get(database);
        if (entry != null && isYounger(entry, AGE_MAX_NANOS)) {
            return entry.objects();
        }
        if (entry == null || !failing) {
            return current(database);
        }
        if (refreshing.compareAndSet(false, true)) {
            Connecting.inBackground(() -> {
                try {
                    current(database);
                } finally {
                    refreshing.set(false);
                }
            });
        }
        return entry.objects();
    }

    /** Returns the objects as they are now, or as they were last seen if the catalog cannot be read. */
    RiskyObjects readAgain(String database) {
        return notOlderThan(0, database);
    }

    private RiskyObjects current(String database) {
        return notOlderThan(CURRENT_NANOS, database);
    }

    private RiskyObjects notOlderThan(long nanos, String database) {
        reading.lock();
        try {
            Entry before = entries.get(database);
            if (before != null && isYounger(before, nanos)) {
                return before.objects();
            }
            long versionBefore = version.get();
            RiskyObjects objects = read(database, before);
            if (entries.size() >= DATABASES_MAX) {
                entries.clear();
                unreadable.retainAll(Set.of(database));
            }
            entries.put(database, new Entry(objects, versionBefore, System.nanoTime()));
            return objects;
        } finally {
            reading.unlock();
        }
    }

    /** Returns what is at most a second old, but does not wait for a catalog that has just failed to answer. */
    RiskyObjects currentUnlessFailing(String database) {
        return failing ? of(database) : current(database);
    }

    private boolean isYounger(Entry entry, long nanos) {
        return entry.version() == version.get() && System.nanoTime() - entry.readNanos() < nanos;
    }

    private void reportUnread(String database, String before, String unread) {
        String subject = settings.name().value() + ":" + database + ".*";
        if (!unread.equals(before) || unread.isEmpty()) { // After one grant, another one may be missing.
            risks.withdraw(RiskKind.NON_TRANSACTIONAL_TABLE, subject);
        }
        if (!unread.isEmpty()) {
            risks.notChecked(
                    RiskKind.NON_TRANSACTIONAL_TABLE,
                    subject,
                    "not all that may write to a table without transactions can be read: " + unread);
        }
    }

    private RiskyObjects read(String database, @Nullable Entry before) {
        RiskyObjects known = before == null ? RiskyObjects.NONE : before.objects();
        String resource = settings.name().value();
        SharedConnection side = new SharedConnection(settings::connect, TIMEOUT);
        try {
            RiskyObjects objects = side.run(connection -> RiskyObjects.read(connection, database, settings.mode()));
            failing = false;
            unreadable.remove(database);
            if (unreadable.isEmpty()) {
                risks.withdraw(RiskKind.NON_TRANSACTIONAL_TABLE, resource + ":*");
            }
            known.indirect().engines().keySet().stream()
                    .filter(table -> !objects.indirect().engines().containsKey(table))
                    .forEach(table -> risks.withdraw(RiskKind.NON_TRANSACTIONAL_TABLE, resource + ":" + table));
            if (settings.mode() != Mode.UNDO || !objects.engines().isEmpty()) { // An undo log guards all tables.
                reportUnread(
                        database, known.indirect().unread(), objects.indirect().unread());
            }
            return objects;
        } catch (SQLException unread) {
            failing = true;
            unreadable.add(database);
            risks.notChecked(
                    RiskKind.NON_TRANSACTIONAL_TABLE,
                    resource + ":*",
                    "the engines of its tables could not be read (SQLState " + unread.getSQLState()
                            + "). That takes one more connection, which has to answer within " + TIMEOUT.toSeconds()
                            + " seconds");
            return known;
        } finally {
            side.close();
        }
    }
}
