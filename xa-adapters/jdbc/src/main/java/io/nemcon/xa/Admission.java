package io.nemcon.xa;

import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.failover.CommitMarkers;
import io.nemcon.xa.failover.CommitWatch;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.failover.FailoverDialect;
import io.nemcon.xa.failover.FailoverMonitor;
import io.nemcon.xa.failover.PrimaryServer;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.internal.RiskCause;
import io.nemcon.xa.local.LocalDialect;
import io.nemcon.xa.socket.ChangingServer;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the use of a restarted database until the group has confirmed that it is no copy and was not set back to an
 * older state, and again if an incident says so later.
 * Asks each new connection of the pool for its server, and the group once for each start of that server.
 * Behind a pooler it costs one query for each use of a connection. Thread-safe.
 */
final class Admission {

    /** SQLSTATE "operator intervention": the database takes no work now. */
    static final String REFUSED = "57000";

    private static final Pattern IN_MEMORY = Pattern.compile("jdbc:\\w+:(mem|memory):.*|.*:memory:.*", Pattern.DOTALL);

    private static final String COPY_NOT_NOTICED =
            "A copy of this database on another server is not refused, because the"
                    + " server does not tell this user when it was started.";

    private static final String SEVERAL_PRIMARIES =
            "Commits are not counted on a server that is one of several primaries. ";

    /** How long a refusal is remembered, so that retries do not ask the group each time. */
    private static final long REFUSED_FOR_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ResourceName name;
    private final AdaptedDatabase database;
    private final RecoveryRegistrar registrar;

    /** Null if the database's adapter notices failovers by itself, or nothing does. */
    private final @Nullable FailoverMonitor monitor;

    private final CommitWatch commits;
    private final RiskCause unnoticedRestore;

    /** Whether the database ends with its process, so that there is nothing to restore. */
    private final boolean inMemory;

    /** What would not be noticed on the server that was admitted last; empty if nothing is known. */
    private volatile String limits = "";

    /**
     * What was admitted since the last suspension or change of the primary. The next one replaces it, and so has
     * everything checked again.
     */
    private static final class Admitted {
        final long suspension;
        final long primaryChanges;

        /** The driver's own connections. */
        final ConnectionMap<Boolean> connections = new ConnectionMap<>();

        volatile @Nullable String incarnation;

        Admitted(long suspension, long primaryChanges) {
            this.suspension = suspension;
            this.primaryChanges = primaryChanges;
        }
    }

    private volatile Admitted admitted = new Admitted(0, 0);

    private record Refused(String incarnation, String why, long untilNanos) {}

    private volatile @Nullable Refused refused;

    private Admission(
            AdapterSettings settings,
            AdaptedDatabase database,
            RecoveryRegistrar registrar,
            @Nullable FailoverMonitor monitor,
            CommitWatch commits,
            boolean inMemory) {
        this.commits = commits;
        this.inMemory = inMemory;
        this.name = settings.name();
        this.unnoticedRestore = new RiskCause(settings, RiskKind.UNNOTICED_RESTORE);
        this.database = database;
        this.registrar = registrar;
        this.monitor = monitor;
    }

    /** @param pooled a new connection, which shows what kind of server this is */
    static Admission of(
            AdapterSettings settings, AdaptedDatabase database, RecoveryRegistrar registrar, Connection pooled)
            throws SQLException {
        FailoverDialect dialect = LocalDialect.of(pooled) instanceof FailoverDialect.Provider provider
                ? provider.failoverDialect(pooled)
                : null;
        FailoverMonitor monitor = dialect == null ? null : new FailoverMonitor(settings.name(), dialect);
        CommitWatch commits = new CommitWatch(
                CounterTable.of(pooled, settings),
                database instanceof CommitMarkers.Owner owner ? owner.commitMarkers() : null);
        if (!pooled.getAutoCommit()) {
            pooled.rollback(); // A driver may have asked the server for the schema.
        }
        boolean inMemory =
                IN_MEMORY.matcher(String.valueOf(pooled.getMetaData().getURL())).matches();
        return new Admission(settings, database, registrar, monitor, commits, inMemory);
    }

    /** Returns what would not be noticed on this server, as a sentence; empty if nothing is known. */
    String limits() {
        return limits;
    }

    CommitWatch commits() {
        return commits;
    }

    /** Has the commit of this branch remembered, so that a server which lacks it is not admitted. */
    void observe(WorkBranch branch, BranchId id, Connection pooled) throws SQLException {
        unnoticedRestore.repeat();
        if (branch instanceof TwoPhaseBranch observed) {
            observed.onCommit(inMemory ? null : commits.listenerFor(id));
            if (monitor != null && monitor.awaitsPromotion(pooled)) {
                observed.refuseWrites("it began while its server was read-only, before a new primary could be checked"
                        + " for lost commits; retry the transaction");
            }
        }
    }

    /** Has the group asked again before any connection is used. */
    void checkAgain() {
        Admitted before = admitted;
        admitted = new Admitted(before.suspension, before.primaryChanges);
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
            if (known.suspension != suspension) {
                commits.forget();
            }
            known = new Admitted(suspension, primaryChanges);
            admitted = known;
        }
        FailoverMonitor.Verdict verdict = monitor == null ? FailoverMonitor.Verdict.UNCHANGED : monitor.check(pooled);
        if (verdict == FailoverMonitor.Verdict.READ_ONLY || verdict == FailoverMonitor.Verdict.REPLACE) {
            return verdict == FailoverMonitor.Verdict.READ_ONLY;
        }
        boolean seen = known.connections.get(physical) != null
                && verdict != FailoverMonitor.Verdict.ADMIT
                && !(database instanceof ChangingServer server && server.hasServerChanged(pooled));
        if (seen && !commits.isCheckDue()) {
            return true;
        }
        database.beforeOwnTransactions(pooled);
        if (seen && commits.isIntact(pooled)) {
            return isCurrent(known) || check(pooled);
        }
        known.connections.remove(physical);
        String own = database.lifeOf(pooled);
        String incarnation = monitor != null
                ? own + "/" + monitor.incarnation(pooled)
                : own != null ? own : PrimaryServer.of(pooled);
        if (!seen) {
            commits.onNewConnection();
        }
        // Not every server tells its start, and two starts within a second may look like one.
        if (incarnation.equals(known.incarnation) && (seen || !commits.isIntact(pooled))) {
            checkAgain();
            known = admitted;
        }
        if (!incarnation.equals(known.incarnation)) {
            admit(incarnation, own == null ? new PlacePosition<>(() -> null) : database.whereaboutsOf(pooled), pooled);
            known.incarnation = incarnation;
        } else if (!isCurrent(known)) {
            return check(pooled);
        }
        known.connections.put(physical, true);
        return true;
    }

    /**
     * Whether no other thread has found a loss during this one's check. Lost commits are forgotten once their incident is
     * open, so the check would have found nothing missing.
     */
    private boolean isCurrent(Admitted known) {
        return admitted == known && registrar.suspension(name) == known.suspension;
    }

    private void admit(String incarnation, Position<SQLException> own, Connection pooled) throws SQLException {
        Refused before = refused;
        if (before != null && before.incarnation().equals(incarnation) && System.nanoTime() - before.untilNanos() < 0) {
            throw refusal(before.why());
        }
        CommitWatch.Check check = commits.newCheck(own, pooled);
        limits = limitsOf(check, pooled);
        if (limits.isEmpty() || isReplica(pooled)) {
            unnoticedRestore.withdraw();
        } else {
            unnoticedRestore.report(check.mayLag() ? SEVERAL_PRIMARIES + limits : limits);
        }
        String why = registrar.refusal(name, check, () -> PrimaryServer.of(pooled));
        if (!why.isEmpty()) {
            refused = new Refused(incarnation, why, System.nanoTime() + REFUSED_FOR_NANOS);
            throw refusal(why);
        }
        check.onAdmitted();
    }

    private String limitsOf(CommitWatch.Check check, Connection pooled) throws SQLException {
        if (check.mayLag()) {
            return check.isNumbered() ? "" : ServerState.UNDETECTED_RESTORE_WARNING;
        }
        return check.isAnonymous() && !registrar.hasEmbeddedLedger() && PrimaryServer.isSupported(pooled)
                ? COPY_NOT_NOTICED
                : "";
    }

    /** A replica commits nothing that it could lose. */
    private static boolean isReplica(Connection pooled) throws SQLException {
        boolean readOnly = DatabaseResourceAdapter.isReadOnlyServer(pooled);
        if (!pooled.getAutoCommit()) {
            pooled.rollback();
        }
        return readOnly;
    }

    private static SQLException refusal(String why) {
        return new SQLException(why, REFUSED);
    }
}
