package io.nemcon.xa.failover;

import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.handle.ConnectionMap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a data source when the connections of its pool can no longer be trusted.
 *
 * <p>A new connection may lead to another server, so each is examined before its first use. Open connections outlive a
 * switchover and the restore of a dump, so about once a second one caller also checks that the server is still writable
 * and still has this process's commits. If not, every connection is examined again. A read-only server is not compared
 * with earlier commits, because a replica may lag. Thread-safe.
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

    private record Examined(long generation, boolean readOnly, long atNanos) {}

    private final ResourceName name;
    private final FailoverDialect dialect;
    private final @Nullable RecentCommits commits;
    private final ConnectionMap<Examined> examined = new ConnectionMap<>();
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());

    /** Raised when all connections have to be examined again. */
    private final AtomicLong generation = new AtomicLong();

    /** Whether any connection has reached a primary. A data source may also be meant for a replica. */
    private volatile boolean usesPrimary;

    public FailoverMonitor(ResourceName name, FailoverDialect dialect) {
        CommitEvidence evidence = dialect.evidence();
        this.name = name;
        this.dialect = dialect;
        this.commits = evidence == null ? null : new RecentCommits(evidence);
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
        if (!dialect.isReadOnly(pooled)) {
            usesPrimary = true;
            if (before == null && hasLostCommits(pooled)) {
                current = generation.incrementAndGet(); // Two starts of a server within a second look like one run.
            }
            examined.put(physical, new Examined(current, false, System.nanoTime()));
            return Verdict.ADMIT;
        }
        if (before == null) {
            examined.put(physical, new Examined(current, true, System.nanoTime()));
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
        } else if (hasLostCommits(pooled)) {
            generation.incrementAndGet();
        }
    }

    private boolean hasLostCommits(Connection pooled) throws SQLException {
        return commits != null && commits.loss(pooled).isPresent();
    }

    /**
     * Whether this connection was let through because its server was read-only, although the data source is meant for a
     * primary. If that server is promoted, nobody has checked it for lost commits yet.
     */
    public boolean awaitsPromotion(Connection pooled) throws SQLException {
        Examined last = examined.get(pooled.unwrap(Connection.class));
        return usesPrimary && last != null && last.readOnly();
    }

    /** Returns a text that changes whenever the group has to be asked again whether the database has lost commits. */
    public String incarnation(Connection pooled) throws SQLException {
        return dialect.serverRun(pooled) + "/" + generation.get();
    }

    /** Returns why lost commits would not be noticed on this server, with the remedy; empty if they would be. */
    public Optional<String> limitation(Connection pooled) throws SQLException {
        return commits == null ? Optional.empty() : commits.evidence().limitation(pooled);
    }

    /**
     * Returns what the group is asked about.
     *
     * @param own what the database's adapter knows; null if it knows nothing
     */
    public Position<SQLException> position(@Nullable Position<SQLException> own, Connection pooled) {
        Position<SQLException> identity = own == null ? new PlacePosition<>(() -> null) : own;
        return commits == null ? identity : new MonitoredPosition(identity, commits, pooled);
    }

    /** Called when a branch of a distributed transaction has committed on this connection. Never throws. */
    public void committed(Connection pooled, BranchId branch, Witness witness) {
        try {
            if (commits != null) {
                commits.record(pooled, branch, witness);
            }
        } catch (SQLException e) {
            LOG.debug("resource {}: the position of the committed branch {} could not be read", name, branch, e);
        }
    }

    /** Called when an incident says that the database has lost commits. */
    public void lossIsKnown() {
        if (commits != null) {
            commits.forget();
        }
    }
}
