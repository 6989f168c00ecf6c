package io.nemcon.xa;

import io.nemcon.agent.Position;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.failover.FailoverMonitor;
import io.nemcon.xa.failover.PrimaryServer;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.socket.ChangingServer;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the use of a restarted database until the group has confirmed that it is no copy and was not set back to an
 * older state, and again if an incident says so later.
 * Costs one query for each connection of the pool, and one request to the group for each start of the server.
 * Behind a pooler it costs one query for each use of a connection. Thread-safe.
 */
final class Admission {

    /** SQLSTATE "operator intervention": the database takes no work now. */
    static final String REFUSED = "57000";

    /** How long a refusal is remembered, so that retries do not ask the group each time. */
    private static final long REFUSED_FOR_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ResourceName name;
    private final AdaptedDatabase database;
    private final RecoveryRegistrar registrar;

    /** Null if the database's adapter notices failovers by itself, or nothing does. */
    private final @Nullable FailoverMonitor monitor;

    /** Why lost commits would not be noticed on the server that was admitted last; empty if nothing is known. */
    private volatile String lostCommits = "";

    /**
     * What was admitted since the last suspension or change of the primary. The next one replaces it, and so has
     * everything checked again.
     */
    private static final class Admitted {
        final long suspension;
        final long primaryChanges;

        /** The driver's own connections. */
        final ConnectionMap<Boolean> connections = new ConnectionMap<>();

        volatile String incarnation = "";

        Admitted(long suspension, long primaryChanges) {
            this.suspension = suspension;
            this.primaryChanges = primaryChanges;
        }
    }

    private volatile Admitted admitted = new Admitted(0, 0);

    private record Refused(String incarnation, String why, long untilNanos) {}

    private volatile @Nullable Refused refused;

    private Admission(
            ResourceName name,
            AdaptedDatabase database,
            RecoveryRegistrar registrar,
            @Nullable FailoverMonitor monitor) {
        this.name = name;
        this.database = database;
        this.registrar = registrar;
        this.monitor = monitor;
    }

    /** @param pooled a new connection, which shows what kind of server this is */
    static Admission of(
            AdapterSettings settings, AdaptedDatabase database, RecoveryRegistrar registrar, Connection pooled)
            throws SQLException {
        FailoverDialect dialect = LocalDialect.of(pooled) instanceof FailoverDialect.Provider provider
                ? provider.failoverDialect(settings, pooled)
                : null;
        FailoverMonitor monitor = dialect == null ? null : new FailoverMonitor(settings.name(), dialect);
        return new Admission(settings.name(), database, registrar, monitor);
    }

    /** Returns why lost commits would not be noticed, as a sentence with the remedy; empty if nothing is known. */
    String limits() {
        return lostCommits;
    }

    /** Has the commit of this branch remembered, so that a server which lacks it is not admitted. */
    void observe(WorkBranch branch, BranchId id, Connection pooled) throws SQLException {
        FailoverMonitor observer = monitor;
        if (observer != null && branch instanceof TwoPhaseBranch observed) {
            observed.onCommit(witness -> observer.committed(pooled, id, witness));
            if (observer.awaitsPromotion(pooled)) {
                observed.refuseWrites("it began while its server was read-only, before a new primary could be checked"
                        + " for lost commits; retry the transaction");
            }
        }
    }

    /**
     * Checks a connection just taken from the pool.
     *
     * @return false if the connection leads to a former primary, so that it should be replaced
     * @throws SQLException if the database may not be used; with state {@link #REFUSED} if the group says so
     */
    boolean check(Connection pooled) throws SQLException {
        String other = registrar.otherDatabase(name);
        if (!other.isEmpty()) {
            throw refusal(other);
        }
        Connection physical = pooled.unwrap(Connection.class);
        Admitted known = admitted;
        long suspension = registrar.suspension(name);
        long primaryChanges = registrar.primaryChanges(name);
        if (known.suspension != suspension || known.primaryChanges != primaryChanges) {
            if (monitor != null && known.suspension != suspension) {
                monitor.lossIsKnown();
            }
            known = new Admitted(suspension, primaryChanges);
            admitted = known;
        }
        FailoverMonitor.Verdict verdict = monitor == null ? FailoverMonitor.Verdict.UNCHANGED : monitor.check(pooled);
        if (verdict == FailoverMonitor.Verdict.READ_ONLY || verdict == FailoverMonitor.Verdict.REPLACE) {
            return verdict == FailoverMonitor.Verdict.READ_ONLY;
        }
        if (known.connections.get(physical) != null) {
            boolean changed = verdict == FailoverMonitor.Verdict.ADMIT
                    || (database instanceof ChangingServer server && server.hasServerChanged(pooled));
            if (!changed) {
                return true;
            }
            known.connections.remove(physical);
        }
        String own = database.lifeOf(pooled);
        if (monitor == null) {
            boolean noticed = own != null && database.whereaboutsOf(pooled).showsLostCommits();
            lostCommits = noticed ? "" : ServerState.UNDETECTED_RESTORE_WARNING;
        }
        String incarnation = monitor == null ? own : own + "/" + monitor.incarnation(pooled);
        if (incarnation != null && !incarnation.equals(known.incarnation)) {
            admit(incarnation, own == null ? null : database.whereaboutsOf(pooled), pooled);
            known.incarnation = incarnation;
        }
        known.connections.put(physical, true);
        return true;
    }

    /** @param own null if the database's adapter has nothing to compare */
    private void admit(String incarnation, @Nullable Position<SQLException> own, Connection pooled)
            throws SQLException {
        Refused before = refused;
        if (before != null && before.incarnation().equals(incarnation) && System.nanoTime() - before.untilNanos() < 0) {
            throw refusal(before.why());
        }
        if (monitor != null) {
            lostCommits = monitor.limitation(pooled).orElse("");
        }
        String why = registrar.refusal(
                name,
                monitor == null ? Objects.requireNonNull(own) : monitor.position(own, pooled),
                () -> PrimaryServer.of(pooled));
        if (!why.isEmpty()) {
            refused = new Refused(incarnation, why, System.nanoTime() + REFUSED_FOR_NANOS);
            throw refusal(why);
        }
    }

    private static SQLException refusal(String why) {
        return new SQLException(why, REFUSED);
    }
}
