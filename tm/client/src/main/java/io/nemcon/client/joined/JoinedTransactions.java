package io.nemcon.client.joined;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.client.session.JoinedListener;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transactions that this process has joined. Each is kept until its outcome is known. Thread-safe. */
public final class JoinedTransactions implements JoinedListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedTransactions.class);

    /** The interval at which the coordinator is polled for outcomes, in case a notification was lost. */
    private static final long OUTCOME_POLL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int OUTCOMES_PER_POLL_MAX = 1_000;
    private static final long DRAIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int WAITING_MAX = 10_000;

    /** The cap on a propagated transaction's remaining time, so that deadline arithmetic does not overflow. */
    private static final long REMAINING_TIME_MAX_MS = TimeUnit.DAYS.toMillis(30);

    private final Environment environment;
    private final JoinRequests requests;
    private final Map<Gtrid, JoinedCommitDriver> drivers = new ConcurrentHashMap<>();

    private final AtomicBoolean pollInProgress = new AtomicBoolean();

    /** The threads that prepare and commit joined transactions. */
    private final Host.Workforce pool;

    private final AtomicBoolean draining = new AtomicBoolean();

    /** When outcomes were last polled. Used by the timer thread only. */
    private long lastPollNanos;

    public JoinedTransactions(Environment environment) {
        this.environment = environment;
        this.requests = environment.sessions().joinRequests();
        JtaConfig config = environment.config();
        this.pool = environment.host().workforce("nemcon-joined-" + config.name(), config.threadsMax(), WAITING_MAX);
        environment.sessions().notifications().tellJoined(this);
    }

    /**
     * Registers the calling thread as working in the transaction, and returns the transaction's driver. Joins the
     * transaction first if necessary.
     *
     * @throws JoinRefusedException if the transaction cannot be joined, or accepts no more work
     */
    JoinedCommitDriver enterTransaction(TransactionContext context) {
        JoinedCommitDriver driver = drivers.get(context.gtrid());
        if (driver != null) {
            return enter(driver, context);
        }
        requireJoinable(context);
        Admission admission = Admission.ofJoin(environment, context);
        try {
            return enterTransaction(context, admission);
        } finally {
            admission.end(null);
        }
    }

    /** Like {@link #enterTransaction(TransactionContext)}, for a call that the leader has admitted. */
    JoinedCommitDriver enterTransaction(TransactionContext context, Admission admission) {
        JoinedCommitDriver driver = drivers.compute(context.gtrid(), (gtrid, known) -> {
            // A driver that is created after the first one has completed would do work that belongs to no transaction.
            if (known == null && (admission.isTooLate() || admission.place() == 0)) {
                throw JoinRefusals.completing(gtrid);
            }
            JoinedCommitDriver joined =
                    known == null ? createDriver(context, admission.session(), admission.place()) : known;
            admission.keepUntilCompleted(joined.transaction());
            return joined;
        });
        environment.workers().startPeriodicChecks();
        return enter(driver, context);
    }

    private JoinedCommitDriver createDriver(TransactionContext context, SessionId session, int place) {
        return new JoinedCommitDriver(
                this, context.withMillisLeft(cappedRemainingMs(context)), session, place, environment);
    }

    private static JoinedCommitDriver enter(JoinedCommitDriver driver, TransactionContext context) {
        if (context.joinKey() != driver.callContext().joinKey()) { // The group has checked that of the first call.
            throw JoinRefusals.wrongKey(context.gtrid());
        }
        if (!driver.tryEnterTransaction()) {
            throw JoinRefusals.completing(context.gtrid());
        }
        return driver;
    }

    static long cappedRemainingMs(TransactionContext context) {
        return Math.min(context.millisLeft(), REMAINING_TIME_MAX_MS);
    }

    /** Refuses a transaction that this process could not take on, before the group learns of it. */
    void requireJoinable(TransactionContext context) {
        Gtrid gtrid = context.gtrid();
        if (context.millisLeft() == 0) {
            throw new JoinRefusedException(Kind.OVER, "tx " + gtrid + " had already timed out when the caller sent it");
        }
        requireNotDraining(gtrid);
        int transactionsMax = environment.config().backgroundTransactionsMax();
        if (drivers.size() >= transactionsMax) {
            throw new JoinRefusedException(
                    Kind.REFUSED,
                    "tx " + gtrid + " can't be joined: limit transactionsMax of " + transactionsMax
                            + " reached (nemcon.transactions-max in Spring Boot)");
        }
    }

    /** Returns the session under which this process has joined the transaction; null if it has not. */
    @Nullable
    SessionId joinedSessionOf(Gtrid gtrid) {
        JoinedCommitDriver driver = drivers.get(gtrid);
        return driver == null ? null : driver.session();
    }

    void requireNotDraining(Gtrid gtrid) {
        if (draining.get()) {
            throw JoinRefusals.stopping(gtrid);
        }
    }

    /**
     * Refuses further joins. The first call waits for the joined transactions to complete, and rolls back those that
     * remain after the timeout.
     */
    void drain(Duration timeout) {
        if (draining.getAndSet(true)) {
            return;
        }
        Host host = environment.host();
        long untilNanos = host.nanoTime() + timeout.toNanos();
        try {
            while ((requests.hasAdmissions() || !drivers.isEmpty()) && untilNanos - host.nanoTime() > 0) {
                host.sleep(DRAIN_POLL_NANOS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!drivers.isEmpty()) {
            LOG.warn(
                    "client {} is closing with {} that it has joined; undecided transactions are rolled"
                            + " back. To wait longer, raise its close timeout",
                    environment.config().name(),
                    Plurals.count(drivers.size(), "transaction"));
            forEach(transaction -> transaction
                    .terminator()
                    .rollBackAsynchronously(new RollbackCause(Reason.SESSION_ENDED, "it was shut down")));
        }
    }

    @Override
    public void votesWanted(SessionId session, List<Gtrid> gtrids) {
        for (Gtrid gtrid : gtrids) {
            JoinedCommitDriver driver = drivers.get(gtrid);
            if (driver != null && driver.session().equals(session)) {
                driver.onVoteRequested();
            } else {
                sendVote(new JoinedVote(session, gtrid, Vote.NO, List.of(), "this process has no work in it"));
            }
        }
    }

    @Override
    public void decided(Gtrid gtrid, Outcome outcome) {
        JoinedCommitDriver driver = drivers.get(gtrid);
        if (driver != null && outcome != Outcome.PENDING) {
            driver.onOutcome(outcome);
        } else if (outcome != Outcome.PENDING) {
            acknowledge(new PhaseTwo.Acknowledgement(environment.sessions().id(), gtrid, false));
        }
    }

    /** Acknowledges phase two to the coordinator, which sends the outcome again if the acknowledgement is lost. */
    private void acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        requests.acknowledge(acknowledgement).whenComplete((response, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: the end of phase two is not reported now", acknowledgement.gtrid(), failure);
            }
        });
    }

    /** Sends a vote to the coordinator, which requests it again if it is lost. */
    void sendVote(JoinedVote vote) {
        requests.vote(vote).whenComplete((response, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: the vote {} is not delivered now", vote.gtrid(), vote.vote(), failure);
            }
        });
    }

    /** Visits the transactions in the order of their ids. */
    public void forEach(Consumer<GlobalTransaction> visitor) {
        drivers.values().stream()
                .map(JoinedCommitDriver::transaction)
                .sorted(Comparator.comparing(GlobalTransaction::gtrid))
                .forEach(visitor);
    }

    public boolean hasTransactions() {
        return !drivers.isEmpty();
    }

    /**
     * Checks all joined transactions for timeouts and pending steps, and polls for their outcomes. Called by a timer.
     */
    public void tick(long nowNanos) {
        if (drivers.isEmpty()) {
            return;
        }
        List<JoinedCommitDriver> all = drivers.values().stream()
                .sorted(Comparator.comparing(driver -> driver.transaction().gtrid()))
                .toList();
        all.forEach(JoinedCommitDriver::tick);
        if (nowNanos - lastPollNanos >= OUTCOME_POLL_INTERVAL_NANOS && pollInProgress.compareAndSet(false, true)) {
            lastPollNanos = nowNanos;
            pollOutcomes(all.stream()
                    .map(driver -> driver.transaction().gtrid())
                    .limit(OUTCOMES_PER_POLL_MAX)
                    .toList());
        }
    }

    private void pollOutcomes(List<Gtrid> gtrids) {
        requests.outcomes(gtrids).whenComplete((answer, failure) -> {
            pollInProgress.set(false);
            if (answer instanceof Answer.Outcomes known) {
                known.outcomes().forEach(one -> decided(one.gtrid(), one.outcome()));
            }
        });
    }

    /** Runs the task on a pool thread. Returns false if the pool's queue is full or the pool is closed. */
    boolean tryExecute(Runnable task) {
        return pool.execute(task);
    }

    /**
     * Removes a completed transaction, and acknowledges its phase two to the coordinator.
     *
     * @param visible whether readers see the outcome in all of this process's branches
     */
    void onCompleted(JoinedCommitDriver driver, boolean visible) {
        Gtrid gtrid = driver.transaction().gtrid();
        drivers.remove(gtrid, driver);
        acknowledge(new PhaseTwo.Acknowledgement(driver.session(), gtrid, visible));
    }

    /**
     * Stops the pool. Undecided transactions are aborted when the session ends, and recovery agents finish the decided
     * ones.
     */
    @Override
    public void close() {
        pool.close();
    }
}
