package io.nemcon.client.jta;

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
 * Reports the transactions that have waited for a second to the leader, and rolls back those that it chooses as the
 * victims of deadlocks. One report is under way at a time. Used by the client's timer thread only.
 */
final class WaitReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WaitReporter.class);

    /** How long a statement or a request for locks waits before it is reported. */
    private static final long THRESHOLD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Threshold and interval for some time after a deadlock. Under contention the next cycle forms as soon as one is
     * broken, and the transactions that queue behind them would wait a second for each.
     */
    private static final long HURRIED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long HURRY_FOR_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Interval of the reports, unless a wait is new or the leader asks. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long a report waits for the databases. It is sent without those that are late. */
    private static final long ANSWERS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a transaction is reported after the leader last wanted it. */
    private static final long WANTED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Pause after a group has refused a report, as one of an earlier release does. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The questions to the databases for one report.
     *
     * @param limitNanos waits that began after this time are too short to be reported
     */
    private record Survey(
            long round,
            long askedNanos,
            long limitNanos,
            List<TransactionWaits> transactions,
            Map<LockWaitSource, CompletableFuture<ServerWaits>> answers) {

        @Nullable
        ServerWaits answerOf(LockWaitSource source) {
            CompletableFuture<ServerWaits> answer = answers.get(source);
            return answer == null ? null : answer.exceptionally(failed -> null).getNow(null);
        }
    }

    private final Host host;
    private final Sessions sessions;
    private final Workers workers;
    private final Consumer<Consumer<TransactionWaits>> forEachOpen;
    private final LockWaitQueries queries;

    /** When the leader last wanted each transaction. */
    private final Map<Gtrid, Long> wanted = new HashMap<>();

    private long round;
    private long surveyedNanos;
    private long lastLimitNanos;
    private long hurryUntilNanos;
    private long nextNanos;
    private boolean askedAtOnce;
    private boolean leaderHasReport;
    private boolean sending;
    private @Nullable Survey survey;

    /** @param forEachOpen visits the open transactions of this process, also those that it has joined */
    WaitReporter(Environment environment, Consumer<Consumer<TransactionWaits>> forEachOpen) {
        this.host = environment.host();
        this.sessions = environment.sessions();
        this.workers = environment.workers();
        this.forEachOpen = forEachOpen;
        this.queries = new LockWaitQueries(host, environment.config().name());
        this.nextNanos = host.nanoTime();
        this.surveyedNanos = nextNanos - INTERVAL_NANOS;
        this.lastLimitNanos = nextNanos - THRESHOLD_NANOS;
        this.hurryUntilNanos = nextNanos;
        sessions.onWaitsWanted(notice -> workers.later(() -> onNotice(notice, true), 0));
    }

    /** Whether {@link #tick} has something to do even if no transaction is open. */
    boolean isBusy() {
        return leaderHasReport || survey != null || !queries.isEmpty();
    }

    void tick() {
        long nowNanos = host.nanoTime();
        queries.releaseUnused(nowNanos);
        wanted.values().removeIf(sinceNanos -> nowNanos - sinceNanos >= WANTED_NANOS);
        if (survey == null && !sending && nowNanos - nextNanos >= 0) {
            beginIfDue(nowNanos);
        }
        Survey open = survey;
        if (open != null
                && (nowNanos - open.askedNanos >= ANSWERS_NANOS
                        || open.answers.values().stream().allMatch(CompletableFuture::isDone))) {
            survey = null;
            send(open);
        }
    }

    private void beginIfDue(long nowNanos) {
        boolean hurried = nowNanos - hurryUntilNanos < 0;
        long limitNanos = nowNanos - (hurried ? HURRIED_NANOS : THRESHOLD_NANOS);
        List<TransactionWaits> transactions = new ArrayList<>();
        forEachOpen.accept(one -> {
            if (one.isStartedBy(limitNanos) || (!wanted.isEmpty() && wanted.containsKey(one.gtrid()))) {
                transactions.add(one);
            }
        });
        transactions.removeIf(one -> !one.isOpen() || !(one.mayBeWaiting() || wanted.containsKey(one.gtrid())));
        boolean due = askedAtOnce
                || nowNanos - surveyedNanos >= (hurried ? HURRIED_NANOS : INTERVAL_NANOS)
                || transactions.stream()
                        .anyMatch(one -> one.isStartedBy(limitNanos) && !one.isStartedBy(lastLimitNanos));
        askedAtOnce = false;
        if (due && (leaderHasReport || !transactions.isEmpty())) {
            surveyedNanos = nowNanos;
            lastLimitNanos = limitNanos;
            survey = new Survey(round, nowNanos, limitNanos, transactions, askDatabases(transactions));
        }
    }

    private Map<LockWaitSource, CompletableFuture<ServerWaits>> askDatabases(List<TransactionWaits> transactions) {
        Map<LockWaitSource, List<Long>> connections = new LinkedHashMap<>();
        transactions.stream().flatMap(TransactionWaits::connections).forEach(one -> connections
                .computeIfAbsent(one.source(), first -> new ArrayList<>())
                .add(one.id()));
        Map<LockWaitSource, CompletableFuture<ServerWaits>> answers = new LinkedHashMap<>();
        connections.forEach((source, ids) -> {
            CompletableFuture<ServerWaits> answer = queries.ask(source, ids);
            if (answer != null) {
                answers.put(source, answer);
                answer.whenComplete((waits, failure) -> workers.later(this::tick, 0));
            }
        });
        return answers;
    }

    private void send(Survey done) {
        SessionId session = sessions.id();
        List<WaitReport.Part> parts = done.transactions.stream()
                .filter(TransactionWaits::isOpen)
                .map(one -> one.report(session, done.limitNanos, done::answerOf))
                .filter(part -> !part.waits().isEmpty() || wanted.containsKey(part.gtrid()))
                .limit(WaitReport.PARTS_MAX)
                .toList();
        if (parts.isEmpty() && !leaderHasReport) {
            return; // the statements are slow, but wait for no lock
        }
        leaderHasReport = !parts.isEmpty();
        sending = true;
        sessions.reportWaits(new WaitReport(session, done.round, parts))
                .whenComplete((notice, failure) -> workers.later(() -> onAnswer(notice, failure), 0));
    }

    private void onAnswer(@Nullable WaitNotice notice, @Nullable Throwable failure) {
        sending = false;
        if (notice != null) {
            onNotice(notice, false);
        } else if (Sessions.isRefusal(failure)) {
            LOG.debug("the group does not detect deadlocks between databases", failure);
            leaderHasReport = false;
            nextNanos = host.nanoTime() + REFUSED_NANOS;
        }
    }

    private void onNotice(WaitNotice notice, boolean unasked) {
        long nowNanos = host.nanoTime();
        if (notice.inCycle()) {
            hurryUntilNanos = nowNanos + HURRY_FOR_NANOS;
        }
        round = notice.round();
        askedAtOnce |= unasked;
        notice.wanted().forEach(gtrid -> wanted.put(gtrid, nowNanos));
        if (!notice.victims().isEmpty()) {
            Map<Gtrid, TransactionWaits> open = new HashMap<>();
            forEachOpen.accept(one -> open.put(one.gtrid(), one));
            for (WaitNotice.Victim victim : notice.victims()) {
                TransactionWaits waits = open.get(victim.gtrid());
                if (waits != null) {
                    waits.rollBackAsVictim(victim.why());
                }
            }
        }
        if (askedAtOnce) {
            tick();
        }
    }

    /** May be called by any thread. */
    @Override
    public void close() {
        queries.close();
    }
}
