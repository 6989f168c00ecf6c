package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.client.session.JoinedListener;
import io.nemcon.client.session.SessionException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Vote;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transactions of other processes that this one has joined, until it knows their outcomes. Thread-safe. */
final class JoinedTransactions implements JoinedListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedTransactions.class);

    /** Interval at which outcomes are asked for that nobody has told. */
    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int ASKED_AT_ONCE_MAX = 1_000;
    private static final long DRAIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int WAITING_MAX = 10_000;

    /** Limit of the time left in a context. A larger value is taken for this one, so that sums don't overflow. */
    private static final long MILLIS_LEFT_MAX = TimeUnit.DAYS.toMillis(30);

    private final Environment environment;
    private final JoinRequests requests;
    private final Map<Gtrid, JoinedCommitDriver> parts = new ConcurrentHashMap<>();

    /** Joins that are under way, each by one thread. */
    private final Map<Gtrid, CompletableFuture<JoinedCommitDriver>> joining = new ConcurrentHashMap<>();

    private final AtomicBoolean asking = new AtomicBoolean();
    private final ReentrantLock lock = new ReentrantLock();

    /** Created with the first join: most processes never need it. Guarded by the lock. */
    private Host.@Nullable Workforce pool;

    private boolean closed;

    private final AtomicBoolean draining = new AtomicBoolean();

    /** Used by the ticking thread only. */
    private long askedNanos;

    JoinedTransactions(Environment environment) {
        this.environment = environment;
        this.requests = environment.sessions().joinRequests();
        requests.onNews(this);
    }

    /**
     * Returns this process's part in the transaction, with one more thread at work in it. Joins the transaction if that
     * was not done before.
     *
     * @throws JoinRefusedException if it can't be joined, or takes no more work
     */
    JoinedCommitDriver enter(TransactionContext context) {
        JoinedCommitDriver there = parts.get(context.gtrid());
        if (there == null) {
            there = joinOnce(context);
        }
        if (there.enter()) {
            return there;
        }
        throw new JoinRefusedException(
                Kind.OVER,
                "tx " + context.gtrid()
                        + " takes no more work here: its commit or rollback has begun, or its work was rolled back");
    }

    /**
     * Joins once for all threads that come at the same time. With a join each, a late answer could begin a second part
     * after the first one had voted and ended, and the work in it would belong to no transaction.
     */
    private JoinedCommitDriver joinOnce(TransactionContext context) {
        Gtrid gtrid = context.gtrid();
        CompletableFuture<JoinedCommitDriver> own = new CompletableFuture<>();
        CompletableFuture<JoinedCommitDriver> others;
        while ((others = joining.putIfAbsent(gtrid, own)) != null) {
            JoinedCommitDriver joined = awaitOthers(others, context);
            if (joined != null) {
                return joined;
            }
        }
        try {
            JoinedCommitDriver there = parts.get(gtrid);
            JoinedCommitDriver joined = there == null ? join(context) : there;
            own.complete(joined);
            return joined;
        } finally {
            joining.remove(gtrid, own);
            own.cancel(false); // after a failure each of the others tries by itself
        }
    }

    /** Waits for the part that another thread is joining; null if that fails. */
    private @Nullable JoinedCommitDriver awaitOthers(
            CompletableFuture<JoinedCommitDriver> others, TransactionContext context) {
        String notJoined = "tx " + context.gtrid() + " can't be joined: ";
        try {
            return environment.host().await(others, TimeUnit.MILLISECONDS.toNanos(bounded(context)));
        } catch (CancellationException | ExecutionException failed) {
            return null;
        } catch (TimeoutException unanswered) {
            throw new JoinRefusedException(
                    Kind.UNREACHABLE,
                    notJoined + "another thread is joining the same transaction, and the group has not answered it yet",
                    unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JoinRefusedException(Kind.UNREACHABLE, notJoined + "the thread was interrupted", interrupted);
        }
    }

    static long bounded(TransactionContext context) {
        return Math.min(context.millisLeft(), MILLIS_LEFT_MAX);
    }

    private JoinedCommitDriver join(TransactionContext context) {
        Gtrid gtrid = context.gtrid();
        if (context.millisLeft() == 0) {
            throw new JoinRefusedException(Kind.OVER, "tx " + gtrid + " had already timed out when the caller sent it");
        }
        requireNotDraining(gtrid);
        int partsMax = environment.config().resolvingMax();
        if (parts.size() >= partsMax) {
            throw new JoinRefusedException(
                    Kind.REFUSED,
                    "tx " + gtrid + " can't be joined: limit transactionsMax of " + partsMax + " reached");
        }
        TransactionContext bounded = new TransactionContext(gtrid, bounded(context));
        JoinRequests.Joining joining = ask(bounded);
        if (joining.result() instanceof Result.Joined joined) {
            JoinedCommitDriver part = parts.computeIfAbsent(
                    gtrid, of -> new JoinedCommitDriver(this, bounded, joining.session(), joined.place(), environment));
            environment.workers().opened();
            return part;
        }
        throw refused(gtrid, joining.result());
    }

    /** Returns the session under which this process has joined the transaction; null if it has not. */
    @Nullable
    SessionId sessionIn(Gtrid gtrid) {
        JoinedCommitDriver part = parts.get(gtrid);
        return part == null ? null : part.session();
    }

    void requireNotDraining(Gtrid gtrid) {
        if (draining.get()) {
            throw new JoinRefusedException(
                    Receipt.Kind.STOPPING,
                    "tx " + gtrid + " can't be joined, because this instance is shutting down: call another instance");
        }
    }

    /** Refuses further joins. The first call waits for the joined transactions, and rolls back those that are left. */
    void drain(Duration timeout) {
        if (draining.getAndSet(true)) {
            return;
        }
        Host host = environment.host();
        long untilNanos = host.nanoTime() + timeout.toNanos();
        try {
            while ((!joining.isEmpty() || !parts.isEmpty()) && untilNanos - host.nanoTime() > 0) {
                host.sleep(DRAIN_POLL_NANOS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (!parts.isEmpty()) {
            LOG.warn(
                    "client {} is closing with {} transactions that it has joined; those that are undecided are rolled"
                            + " back. To wait longer, raise its close timeout",
                    environment.config().name(),
                    parts.size());
            forEach(transaction ->
                    transaction.rollBackSoon(new RollbackCause(Reason.SESSION_ENDED, "it was shut down")));
        }
    }

    private JoinRequests.Joining ask(TransactionContext context) {
        String notJoined = "tx " + context.gtrid() + " can't be joined: ";
        try {
            return environment
                    .host()
                    .await(requests.join(context.gtrid()), TimeUnit.MILLISECONDS.toNanos(context.millisLeft()));
        } catch (ExecutionException failed) {
            boolean refused = failed.getCause() instanceof GroupException known
                    && known.knowledge() == GroupException.Knowledge.REFUSED;
            throw new JoinRefusedException(
                    refused ? Kind.REFUSED : Kind.UNREACHABLE, notJoined + failed.getCause(), failed);
        } catch (TimeoutException | SessionException unanswered) {
            throw new JoinRefusedException(Kind.UNREACHABLE, notJoined + unanswered.getMessage(), unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JoinRefusedException(Kind.UNREACHABLE, notJoined + "the thread was interrupted", interrupted);
        }
    }

    private static JoinRefusedException refused(Gtrid gtrid, Result result) {
        String notJoined = "tx " + gtrid + " can't be joined: ";
        if (result instanceof Result.Decided decided) {
            return new JoinRefusedException(
                    Kind.OVER,
                    notJoined
                            + (decided.outcome() == Outcome.FORGOTTEN
                                    ? "this process's group does not know it: it ended long ago, or belongs to"
                                            + " another group"
                                    : "it is " + decided.outcome() + " already"));
        } else if (result instanceof Result.Refused why) {
            return new JoinRefusedException(Kind.REFUSED, notJoined + why.why());
        }
        return new JoinRefusedException(Kind.UNREACHABLE, notJoined + "the group answered " + result);
    }

    @Override
    public void votesWanted(SessionId session, List<Gtrid> gtrids) {
        for (Gtrid gtrid : gtrids) {
            JoinedCommitDriver part = parts.get(gtrid);
            if (part != null && part.session().equals(session)) {
                part.voteWanted();
            } else {
                send(new JoinedVote(session, gtrid, Vote.NO, List.of(), "this process has no work in it"));
            }
        }
    }

    @Override
    public void decided(Gtrid gtrid, Outcome outcome) {
        JoinedCommitDriver part = parts.get(gtrid);
        if (part != null && outcome != Outcome.PENDING) {
            part.decided(outcome);
        } else if (outcome != Outcome.PENDING) {
            acknowledge(new PhaseTwo.Acknowledgement(environment.sessions().id(), gtrid, false));
        }
    }

    /** If the acknowledgement gets lost, the leader tells the outcome again. */
    private void acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        requests.acknowledge(acknowledgement).whenComplete((taken, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: the end of phase two is not reported now", acknowledgement.gtrid(), failure);
            }
        });
    }

    /** Sends a vote. If it gets lost, the leader asks for it again. */
    void send(JoinedVote vote) {
        requests.vote(vote).whenComplete((taken, failure) -> {
            if (failure != null) {
                LOG.debug("tx {}: the vote {} is not delivered now", vote.gtrid(), vote.vote(), failure);
            }
        });
    }

    /** Visits the transactions in the order of their ids. */
    void forEach(Consumer<NemconTransaction> visitor) {
        parts.values().stream()
                .map(JoinedCommitDriver::transaction)
                .sorted(Comparator.comparing(NemconTransaction::gtrid))
                .forEach(visitor);
    }

    boolean hasParts() {
        return !parts.isEmpty();
    }

    /** Checks all parts, and asks for missing outcomes. Called by a timer. */
    void tick(long nowNanos) {
        if (parts.isEmpty()) {
            return;
        }
        List<JoinedCommitDriver> all = parts.values().stream()
                .sorted(Comparator.comparing(part -> part.transaction().gtrid()))
                .toList();
        all.forEach(JoinedCommitDriver::tick);
        if (nowNanos - askedNanos >= ASK_EVERY_NANOS && asking.compareAndSet(false, true)) {
            askedNanos = nowNanos;
            askOutcomes(all.stream()
                    .map(part -> part.transaction().gtrid())
                    .limit(ASKED_AT_ONCE_MAX)
                    .toList());
        }
    }

    private void askOutcomes(List<Gtrid> gtrids) {
        requests.outcomes(gtrids).whenComplete((answer, failure) -> {
            asking.set(false);
            if (answer instanceof Answer.Outcomes known) {
                known.outcomes().forEach(one -> decided(one.gtrid(), one.outcome()));
            }
        });
    }

    /** Runs the task on a pool thread; false if none is free and no more may wait. */
    boolean execute(Runnable task) {
        Host.Workforce workers;
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            workers = pool;
            if (workers == null) {
                workers = environment
                        .host()
                        .workforce(
                                "nemcon-joined-" + environment.config().name(),
                                environment.config().threadsMax(),
                                WAITING_MAX);
                pool = workers;
            }
        } finally {
            lock.unlock();
        }
        return workers.execute(task);
    }

    /** @param visible whether readers see the outcome in all of the part's branches */
    void finished(JoinedCommitDriver part, boolean visible) {
        Gtrid gtrid = part.transaction().gtrid();
        parts.remove(gtrid, part);
        acknowledge(new PhaseTwo.Acknowledgement(part.session(), gtrid, visible));
    }

    /** Stops the pool. Undecided parts end with the session; branches of decided ones are left to the agents. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            if (pool != null) {
                pool.close();
            }
        } finally {
            lock.unlock();
        }
    }
}
