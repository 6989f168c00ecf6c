package io.nemcon.client.transaction;

import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports transactions that have waited a second for a lock to the coordinator, and rolls back those that it chooses as
 * deadlock victims. Only one report is in flight at a time. Used by the client's timer thread only.
 */
public final class WaitReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WaitReporter.class);

    /** How long a statement or a request for locks waits before it is reported. */
    private static final long REPORT_THRESHOLD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The shorter report threshold and interval that apply for some time after a deadlock. Under contention the next
     * cycle forms as soon as one is broken, and queued transactions would otherwise wait a second for each.
     */
    private static final long FAST_REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long FAST_REPORTING_DURATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The interval between reports, unless there is a new wait or the coordinator requests a report. */
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long a report waits for the databases. It is sent without those that are late. */
    private static final long DATABASE_QUERY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a transaction is included in reports after the coordinator last asked for it. */
    private static final long COORDINATOR_REQUEST_TTL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The pause after the coordinator has refused a report. */
    private static final long BACKOFF_AFTER_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * A report whose database queries have been started.
     *
     * @param cutoffNanos waits that began after this time are too short to be reported
     */
    private record PendingReport(
            long detectionRound,
            long startedNanos,
            long cutoffNanos,
            List<TransactionWaits> transactions,
            Map<LockWaitSource, CompletableFuture<ServerWaits>> queryResults) {

        @Nullable
        ServerWaits queryResultOf(LockWaitSource source) {
            CompletableFuture<ServerWaits> answer = queryResults.get(source);
            return answer == null ? null : answer.exceptionally(failed -> null).getNow(null);
        }
    }

    private final Host host;
    private final Sessions sessions;
    private final Workers workers;
    private final Consumer<Consumer<TransactionWaits>> forEachOpenTransaction;
    private final LockWaitQueries queries;

    /** When the coordinator last asked for a report on each transaction. */
    private final Map<Gtrid, Long> requestedTransactions = new HashMap<>();

    private long detectionRound;
    private long lastQueryNanos;
    private long lastCutoffNanos;
    private long fastReportingUntilNanos;
    private long backoffUntilNanos;
    private boolean immediateReportRequested;
    private boolean coordinatorHasReport;
    private boolean reportInFlight;
    private @Nullable PendingReport pendingReport;

    /**
     * Creates the reporter, and subscribes to the coordinator's requests.
     *
     * @param forEachOpenTransaction visits the open transactions of this process, including those that it has joined
     */
    public WaitReporter(Environment environment, Consumer<Consumer<TransactionWaits>> forEachOpenTransaction) {
        this.host = environment.host();
        this.sessions = environment.sessions();
        this.workers = environment.workers();
        this.forEachOpenTransaction = forEachOpenTransaction;
        this.queries = new LockWaitQueries(host, environment.config().name());
        this.backoffUntilNanos = host.nanoTime();
        this.lastQueryNanos = backoffUntilNanos - REPORT_INTERVAL_NANOS;
        this.lastCutoffNanos = backoffUntilNanos - REPORT_THRESHOLD_NANOS;
        this.fastReportingUntilNanos = backoffUntilNanos;
        sessions.notifications().tellWaits(notice -> workers.schedule(() -> onCoordinatorNotice(notice, true), 0));
    }

    /** Whether {@link #tick} has something to do even if no transaction is open. */
    public boolean hasPendingWork() {
        return coordinatorHasReport || pendingReport != null || !queries.isEmpty();
    }

    public void tick() {
        long nowNanos = host.nanoTime();
        queries.releaseUnused(nowNanos);
        requestedTransactions.values().removeIf(sinceNanos -> nowNanos - sinceNanos >= COORDINATOR_REQUEST_TTL_NANOS);
        if (pendingReport == null && !reportInFlight && nowNanos - backoffUntilNanos >= 0) {
            startReportIfDue(nowNanos);
        }
        PendingReport open = pendingReport;
        if (open != null
                && (nowNanos - open.startedNanos >= DATABASE_QUERY_TIMEOUT_NANOS
                        || open.queryResults.values().stream().allMatch(CompletableFuture::isDone))) {
            pendingReport = null;
            sendReport(open);
        }
    }

    private void startReportIfDue(long nowNanos) {
        boolean fastReporting = nowNanos - fastReportingUntilNanos < 0;
        long cutoffNanos = nowNanos - (fastReporting ? FAST_REPORT_INTERVAL_NANOS : REPORT_THRESHOLD_NANOS);
        List<TransactionWaits> transactions = new ArrayList<>();
        forEachOpenTransaction.accept(one -> {
            if (one.hasLastOperationStartedBy(cutoffNanos)
                    || (!requestedTransactions.isEmpty() && requestedTransactions.containsKey(one.gtrid()))) {
                transactions.add(one);
            }
        });
        transactions.removeIf(
                one -> !one.isOpen() || !(one.mayBeWaiting() || requestedTransactions.containsKey(one.gtrid())));
        boolean due = immediateReportRequested
                || nowNanos - lastQueryNanos >= (fastReporting ? FAST_REPORT_INTERVAL_NANOS : REPORT_INTERVAL_NANOS)
                || transactions.stream()
                        .anyMatch(one -> one.hasLastOperationStartedBy(cutoffNanos)
                                && !one.hasLastOperationStartedBy(lastCutoffNanos));
        immediateReportRequested = false;
        if (due && (coordinatorHasReport || !transactions.isEmpty())) {
            lastQueryNanos = nowNanos;
            lastCutoffNanos = cutoffNanos;
            pendingReport = new PendingReport(
                    detectionRound, nowNanos, cutoffNanos, transactions, queryLockWaits(transactions));
        }
    }

    private Map<LockWaitSource, CompletableFuture<ServerWaits>> queryLockWaits(List<TransactionWaits> transactions) {
        Map<LockWaitSource, List<Long>> connections = new LinkedHashMap<>();
        transactions.stream()
                .flatMap(TransactionWaits::connections)
                .forEach(one -> connections
                        .computeIfAbsent(one.source(), first -> new ArrayList<>())
                        .add(one.id()));
        Map<LockWaitSource, CompletableFuture<ServerWaits>> queryResults = new LinkedHashMap<>();
        connections.forEach((source, ids) -> {
            CompletableFuture<ServerWaits> answer = queries.startQuery(source, ids);
            if (answer != null) {
                queryResults.put(source, answer);
                answer.whenComplete((waits, failure) -> workers.schedule(this::tick, 0));
            }
        });
        return queryResults;
    }

    private void sendReport(PendingReport report) {
        SessionId session = sessions.id();
        Map<BranchFactory, List<Gtrid>> holders = new HashMap<>();
        List<WaitReport.Part> parts = report.transactions.stream()
                .filter(TransactionWaits::isOpen)
                .map(one -> one.buildReportEntry(
                        session,
                        report.cutoffNanos,
                        report::queryResultOf,
                        pool -> holders.computeIfAbsent(pool, this::holdersOfWholePool)))
                .filter(part -> !part.waits().isEmpty() || requestedTransactions.containsKey(part.gtrid()))
                .limit(WaitReport.PARTS_MAX)
                .toList();
        if (parts.isEmpty() && !coordinatorHasReport) {
            return; // The statements are slow, but are not waiting for locks.
        }
        coordinatorHasReport = !parts.isEmpty();
        reportInFlight = true;
        sessions.reportWaits(new WaitReport(session, report.detectionRound, parts))
                .whenComplete((notice, failure) -> workers.schedule(() -> onReportResponse(notice, failure), 0));
    }

    /** Returns no holders if a connection is with somebody else, who may give it back. */
    private List<Gtrid> holdersOfWholePool(BranchFactory pool) {
        int capacity = pool.capacity();
        if (capacity <= 0 || capacity > WaitReport.HOLDERS_MAX) {
            return List.of();
        }
        List<Gtrid> holders = new ArrayList<>();
        forEachOpenTransaction.accept(one -> {
            if (one.hasConnectionOf(pool)) {
                holders.add(one.gtrid());
            }
        });
        return holders.size() == capacity ? holders : List.of();
    }

    private void onReportResponse(@Nullable WaitNotice notice, @Nullable Throwable failure) {
        reportInFlight = false;
        if (notice != null) {
            onCoordinatorNotice(notice, false);
        } else if (Sessions.isRefusal(failure)) {
            LOG.warn(
                    "the group has refused a report of lock waits, so for {} s a deadlock between databases ends only by a timeout",
                    TimeUnit.NANOSECONDS.toSeconds(BACKOFF_AFTER_REFUSAL_NANOS),
                    failure);
            coordinatorHasReport = false;
            backoffUntilNanos = host.nanoTime() + BACKOFF_AFTER_REFUSAL_NANOS;
        }
    }

    private void onCoordinatorNotice(WaitNotice notice, boolean unsolicited) {
        long nowNanos = host.nanoTime();
        if (notice.inCycle()) {
            fastReportingUntilNanos = nowNanos + FAST_REPORTING_DURATION_NANOS;
        }
        detectionRound = notice.round();
        immediateReportRequested |= unsolicited;
        notice.wanted().forEach(gtrid -> requestedTransactions.put(gtrid, nowNanos));
        if (!notice.victims().isEmpty()) {
            Map<Gtrid, TransactionWaits> open = new HashMap<>();
            forEachOpenTransaction.accept(one -> open.put(one.gtrid(), one));
            for (WaitNotice.Victim victim : notice.victims()) {
                TransactionWaits waits = open.get(victim.gtrid());
                if (waits != null) {
                    waits.rollBackAsDeadlockVictim(victim.why());
                }
            }
        }
        if (immediateReportRequested) {
            tick();
        }
    }

    /** Stops the query threads. May be called by any thread. */
    @Override
    public void close() {
        queries.close();
    }
}
