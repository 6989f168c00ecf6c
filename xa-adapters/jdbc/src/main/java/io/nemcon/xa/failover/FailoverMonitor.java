package io.nemcon.xa.failover;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.handle.ConnectionMap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a data source when the connections of its pool can no longer be trusted.
 *
 * <p>A new connection may lead to another server, so each is examined before its first use. Open connections outlive a
 * switchover, so about once a second one caller also checks that the server is still writable. If not, every connection
 * is examined again. Thread-safe.
 */
public final class FailoverMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(FailoverMonitor.class);

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** What the data source does with a connection that it has taken from the pool. */
    public enum Verdict {
        /** It leads to the same server as when it was admitted. */
        UNCHANGED,
        /** It may be used if the group admits the server's {@link #incarnation}. */
        ADMIT,
        /** It may be used without asking the group, because its server accepts no writes. */
        READ_ONLY,
        /** It leads to a former primary, and a new connection may reach the present one. */
        REPLACE
    }

    private record Examined(long generation, String run, boolean readOnly, long atNanos) {}

    private final ResourceName name;
    private final FailoverDialect dialect;
    private final ConnectionMap<Examined> examined = new ConnectionMap<>();
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

    /** Raised when all connections have to be examined again. */
    private final AtomicLong generation = new AtomicLong();

    /** Whether any connection has reached a primary. A data source may also be meant for a replica. */
    private volatile boolean usesPrimary;

    public FailoverMonitor(ResourceName name, FailoverDialect dialect) {
        this.name = name;
        this.dialect = dialect;
    }

    /** Sends nothing over a connection to a primary, unless it is new or the periodic check is due. */
    public Verdict check(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        Examined before = examined.get(physical);
        boolean wasPrimary = before != null && !before.readOnly();
        if (wasPrimary) {
            checkIfDue(pooled);
        }
        long current = generation.get();
        if (before != null && wasPrimary && before.generation() == current) {
            return Verdict.UNCHANGED;
        }
        FailoverDialect.Server server = dialect.server(pooled);
        if (!server.readOnly()) {
            usesPrimary = true;
            examined.put(physical, new Examined(current, server.run(), false, System.nanoTime()));
            return Verdict.ADMIT;
        }
        if (before == null) {
            examined.put(physical, new Examined(current, server.run(), true, System.nanoTime()));
            return Verdict.READ_ONLY;
        }
        boolean stale = wasPrimary || System.nanoTime() - before.atNanos() >= CHECK_INTERVAL_NANOS;
        return usesPrimary && stale ? Verdict.REPLACE : Verdict.READ_ONLY;
    }

    private void checkIfDue(Connection pooled) throws SQLException {
        long due = dueNanos.get();
        long now = System.nanoTime();
        if (now - due < 0 || !dueNanos.compareAndSet(due, now + CHECK_INTERVAL_NANOS)) {
            return;
        }
        if (dialect.isReadOnly(pooled)) {
            LOG.warn("resource {}: its server has become read-only, so the pool's connections are replaced", name);
            generation.incrementAndGet();
        }
    }

    /**
     * Whether this connection was let through because its server was read-only, although the data source is meant for a
     * primary. If that server is promoted, nobody has checked it for lost commits yet.
     */
    public boolean awaitsPromotion(Connection pooled) throws SQLException {
        Examined last = examined.get(pooled.unwrap(Connection.class));
        return usesPrimary && last != null && last.readOnly();
    }

    /** Returns a text that changes whenever the group has to be asked again about the server. Sends nothing. */
    public String incarnation(Connection pooled) throws SQLException {
        Examined last = examined.get(pooled.unwrap(Connection.class));
        return (last == null ? "" : last.run()) + "/" + generation.get();
    }
}
