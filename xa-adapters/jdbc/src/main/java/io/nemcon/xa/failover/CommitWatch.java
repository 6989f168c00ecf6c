package io.nemcon.xa.failover;

import io.nemcon.agent.Position;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a data source knows of the commits that its database has to have: the steps of commit counters, and its own commits
 * since the last one. It checks them without the coordinator, which is asked only if something is missing. The connections
 * that are passed in are in no transaction, and are left as they were unless a method throws. Thread-safe.
 */
public final class CommitWatch {

    /**
     * A dump can be restored under open connections. Steps notice that while branches commit; after this time without one,
     * the next user of the data source checks.
     */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    final CounterTable table;
    final RecentCommits commits = new RecentCommits();

    /** Null if branches leave no rows, or the adapter has other evidence of its last commits. */
    final @Nullable CommitMarkers markers;

    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong checkDueNanos = new AtomicLong(System.nanoTime());

    /** The server that was admitted last; see {@link PrimaryServer#of}. */
    private volatile String server = "";

    /** Whether the server is one of several primaries, or not the one that the coordinator knows by this name. */
    private volatile boolean uncountable;

    private volatile boolean started;
    private volatile @Nullable Counter ownStep;

    /** The steps of others at the last admission. Kept only if the server does not tell when it was started. */
    private volatile List<Counter> otherSteps = List.of();

    public CommitWatch(CounterTable table, @Nullable CommitMarkers markers) {
        this.table = table;
        this.markers = markers;
    }

    /** Returns what is called when this branch, which is just beginning, has committed; null if commits are not counted. */
    public @Nullable Function<Witness, CompletableFuture<Void>> listenerFor(BranchId branch) {
        if (!started || uncountable) {
            return null;
        }
        RecentCommits.Moment began = now(server);
        return witness -> {
            CompletableFuture<Void> released =
                    commits.record(branch, markers != null && markers.hasRow(witness) ? witness : null, began);
            return markers != null && markers.areRows() ? released : CompletableFuture.completedFuture(null);
        };
    }

    private RecentCommits.Moment now(String on) {
        return new RecentCommits.Moment(commits.recorded(), on, connections.get());
    }

    void start(Runnable listener) {
        commits.onFirstUncounted(listener);
        started = true;
    }

    String server() {
        return server;
    }

    void onStep(Counter step) {
        ownStep = step;
        otherSteps = List.of();
        checkDueNanos.set(System.nanoTime() + CHECK_INTERVAL_NANOS);
    }

    /** Called when an incident has made a loss known, so that it is not reported again once that is closed. */
    public void forget() {
        commits.markCounted(commits.recorded());
        ownStep = null;
        otherSteps = List.of();
    }

    public void onNewConnection() {
        connections.incrementAndGet();
    }

    /** Returns true to one caller in each interval, if there is something to look for. */
    public boolean isCheckDue() {
        long due = checkDueNanos.get();
        long now = System.nanoTime();
        return now - due >= 0
                && checkDueNanos.compareAndSet(due, now + CHECK_INTERVAL_NANOS)
                && (ownStep != null || !otherSteps.isEmpty() || commits.hasUncounted());
    }

    /** Whether nothing is missing on the admitted server. Sends nothing unless there is something to look for. */
    public boolean isIntact(Connection pooled) throws SQLException {
        List<Counter> expected =
                Stream.concat(Stream.ofNullable(ownStep), otherSteps.stream()).toList();
        Long onlyWriter = expected.size() == 1 ? Long.valueOf(expected.get(0).writer()) : null;
        CounterRows rows = expected.isEmpty() ? null : read(pooled, server, onlyWriter);
        return (rows == null
                        || expected.stream()
                                .allMatch(step -> rows.lossOf(step, true).isEmpty()))
                && (markers == null
                        || !markers.areRows()
                        || lossOfOwnCommit(pooled, server).isEmpty());
    }

    /**
     * Describes an uncounted commit that is missing on a server which the data source has not admitted yet. The agent asks
     * over its own connection, because it may reach that server first, and would take a missing decision for a rollback.
     */
    Optional<String> lossOnNewServer(Connection connection) throws SQLException {
        if (markers == null || !markers.areRows() || !commits.hasUncounted()) {
            return Optional.empty();
        }
        String found = PrimaryServer.of(connection);
        return found.isEmpty() || found.equals(server) ? Optional.empty() : lossOfOwnCommit(connection, found);
    }

    private @Nullable CounterRows read(Connection pooled, String on, @Nullable Long writer) throws SQLException {
        CounterRows rows = table.read(pooled, on, writer);
        endTransaction(pooled);
        return rows;
    }

    private Optional<String> lossOfOwnCommit(Connection pooled, String on) throws SQLException {
        if (markers == null || commits.snapshot().withRows().isEmpty()) {
            return Optional.empty();
        }
        boolean autoCommit = pooled.getAutoCommit();
        pooled.setAutoCommit(true);
        Optional<String> loss = commits.loss(pooled, markers, now(on));
        pooled.setAutoCommit(autoCommit);
        return loss;
    }

    private static void endTransaction(Connection pooled) throws SQLException {
        if (!pooled.getAutoCommit()) {
            pooled.rollback();
        }
    }

    /**
     * Begins the coordinator's check of the server behind this connection.
     *
     * @param own what the database's adapter knows
     */
    public Check newCheck(Position<SQLException> own, Connection pooled) throws SQLException {
        String found = PrimaryServer.of(pooled);
        boolean mayLag = found.isEmpty() && table.mayLag(pooled);
        endTransaction(pooled);
        boolean showsLoss = own.showsLostCommits()
                || !found.isEmpty()
                || commits.hasUncounted()
                || (!mayLag && table.hasId(pooled));
        endTransaction(pooled);
        return new Check(own, pooled, found, mayLag, showsLoss);
    }

    /** Adds the commit counters and this process's last commits to the position of a database. */
    public final class Check extends ForwardingPosition
            implements CounterReader<SQLException>, CounterReader.Owner<SQLException> {

        private final Connection pooled;
        private final String found;
        private final boolean mayLag;
        private final boolean showsLoss;
        private @Nullable List<Counter> verified;
        private boolean stranger;

        private Check(Position<SQLException> own, Connection pooled, String found, boolean mayLag, boolean showsLoss) {
            super(own);
            this.pooled = pooled;
            this.found = found;
            this.mayLag = mayLag;
            this.showsLoss = showsLoss;
        }

        /** Whether the server is a replica or one of several primaries, so that its commits are not counted. */
        public boolean mayLag() {
            return mayLag;
        }

        /** Whether the server does not tell which one it is. */
        public boolean isAnonymous() {
            return found.isEmpty();
        }

        /** Called when the coordinator has let work begin on this server. */
        public void onAdmitted() {
            server = found;
            uncountable = mayLag || stranger;
            List<Counter> steps = verified;
            if (steps != null) {
                Counter own = ownStep;
                if (own != null
                        && steps.stream().noneMatch(step -> step.writer() == own.writer() && step.steps() != 0)) {
                    ownStep = null;
                }
                otherSteps = found.isEmpty() ? steps : List.of();
            }
        }

        @Override
        public boolean showsLostCommits() {
            return showsLoss;
        }

        @Override
        public String lostCommits() throws SQLException {
            String evidence = super.lostCommits();
            return evidence.isEmpty() && !mayLag
                    ? lossOfOwnCommit(pooled, found).orElse("")
                    : evidence;
        }

        @Override
        public boolean goesOnAsStranger(String reason) {
            stranger = super.goesOnAsStranger(reason);
            return stranger;
        }

        @Override
        public void setBackIsKnown() {
            super.setBackIsKnown();
            forget();
        }

        @Override
        public CounterReader<SQLException> counters() {
            return this;
        }

        @Override
        public @Nullable CounterRows readCounters() throws SQLException {
            return mayLag ? null : read(pooled, found, null);
        }

        @Override
        public void repeat(RepeatableStep step) throws SQLException {
            table.repeat(pooled, found, step);
        }

        @Override
        public boolean isBelow(long number) throws SQLException {
            boolean below = table.isBelow(pooled, number);
            endTransaction(pooled);
            return below;
        }

        @Override
        public boolean needsStoredId(String previousIdentity, String identity) {
            return table.needsStoredId(previousIdentity, identity);
        }

        @Override
        public void onVerified(List<Counter> counters) {
            verified = counters;
        }
    }
}
