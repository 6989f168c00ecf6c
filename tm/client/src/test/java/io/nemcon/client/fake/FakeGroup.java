package io.nemcon.client.fake;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Applied;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupNews;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * An in-memory coordinator with the real ledger, behind a connection into which a test can inject faults with {@link
 * #treatNextRequests}. The ledger itself always works correctly.
 */
public final class FakeGroup implements GroupChannel {

    /** What happens to a request. */
    public enum Delivery {
        ANSWERED,
        /** The request is not delivered, and the caller learns that it was not carried out. */
        NOT_DONE,
        /** The request is not delivered, and the caller cannot tell whether it was carried out. */
        LOST,
        /** The request is carried out, but its response is lost. */
        ANSWER_LOST,
        /** The request is neither delivered nor answered until the test calls {@link FakeGroup#deliverHeldRequests}. */
        HELD,
        REFUSED,
        /** The response is a refusal because a limit of the ledger is reached. */
        LIMIT_REACHED,
        /** The response says only that the sender's session has ended. */
        SESSION_ENDED,
        /** The channel throws an unchecked exception, as if it had a bug. */
        THROWS
    }

    private record DeliveryRule(Class<?> kind, Delivery delivery, int times) {}

    private Ledger ledger = new Ledger();
    private final List<DeliveryRule> rules = new ArrayList<>();
    private final List<Command> proposedCommands = new ArrayList<>();
    private final List<HeldRequest> heldRequests = new ArrayList<>();
    private final AtomicReference<GroupNews> groupListener = new AtomicReference<>();
    private final Map<Class<?>, Runnable> proposalListeners = new ConcurrentHashMap<>();
    private final AtomicInteger awaitedRequestCount = new AtomicInteger();
    private final Map<Class<?>, Integer> answeredQueries = new ConcurrentHashMap<>();
    private volatile boolean unresponsive;
    private volatile boolean leaderless;
    private long logIndex;
    private int heartbeatCount;
    private Delivery heartbeatDelivery = Delivery.ANSWERED;

    private record HeldRequest(Command command, CompletableFuture<Result> answer) {}

    public FakeGroup() {
        apply(new Command.FormGroup(new GroupId(0x1234), 1));
    }

    /** Sets what happens to the next {@code times} commands that are of this class, or have a body of this class. */
    public synchronized void treatNextRequests(Class<?> kind, Delivery delivery, int times) {
        rules.add(new DeliveryRule(kind, delivery, times));
    }

    /**
     * Returns the number of requests for which the calling thread promised to wait, so that an embedded ledger could
     * run them on that thread.
     */
    public int awaitedRequestCount() {
        return awaitedRequestCount.get();
    }

    @Override
    public <T> T awaited(Supplier<T> request) {
        awaitedRequestCount.incrementAndGet();
        return request.get();
    }

    /** Delivers the requests that were held back, and removes all remaining delivery rules. */
    public void deliverHeldRequests() {
        List<HeldRequest> toDeliver;
        synchronized (this) {
            rules.clear();
            toDeliver = List.copyOf(heldRequests);
            heldRequests.clear();
        }
        toDeliver.forEach(request -> request.answer.complete(apply(request.command)));
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        notifyProposalListener(kindOf(command));
        if (unresponsive) {
            recordAndChooseDelivery(kindOf(command), command);
            return new CompletableFuture<>();
        }
        Delivery delivery = recordAndChooseDelivery(kindOf(command), command);
        if (leaderless) {
            return failedFuture(GroupException.Knowledge.NOT_DONE, "no leader");
        }
        return switch (delivery) {
            case ANSWERED -> CompletableFuture.completedFuture(apply(command));
            case NOT_DONE -> failedFuture(GroupException.Knowledge.NOT_DONE, "no leader");
            case LOST -> failedFuture(GroupException.Knowledge.UNKNOWN, "connection lost");
            case ANSWER_LOST -> {
                apply(command);
                yield failedFuture(GroupException.Knowledge.UNKNOWN, "connection lost");
            }
            case REFUSED -> failedFuture(GroupException.Knowledge.REFUSED, "wrong secret");
            case THROWS -> throw new IllegalStateException("a bug of the channel");
            case LIMIT_REACHED -> CompletableFuture.completedFuture(new Result.Refused("limit of the day reached"));
            case SESSION_ENDED ->
                CompletableFuture.completedFuture(new Result.SessionEnded(
                        ((Command.FromSession) command).header().session()));
            case HELD -> {
                CompletableFuture<Result> answer = new CompletableFuture<>();
                synchronized (this) {
                    heldRequests.add(new HeldRequest(command, answer));
                }
                yield answer;
            }
        };
    }

    /**
     * Registers a listener that runs on the proposing thread whenever a command of this class is proposed, before the
     * command is handled.
     */
    public void onProposal(Class<?> kind, Runnable listener) {
        proposalListeners.put(kind, listener);
    }

    private void notifyProposalListener(Class<?> kind) {
        Runnable listener = proposalListeners.get(kind);
        if (listener != null) {
            listener.run();
        }
    }

    /** Leaves all further requests unanswered, like a coordinator group that has lost its quorum. */
    public void stopResponding() {
        unresponsive = true;
    }

    /** Replaces the ledger with one that knows no session, like a restore from a backup that is older than all. */
    public synchronized void forgetSessions() {
        ledger = new Ledger();
        apply(new Command.FormGroup(new GroupId(0x1234), 1));
    }

    /** Returns how many queries of this class have been answered. */
    public synchronized int answeredQueryCount(Class<? extends Query> kind) {
        return answeredQueries.getOrDefault(kind, 0);
    }

    /** Fails all further requests with "no leader". */
    public void loseLeader() {
        leaderless = true;
    }

    private static Class<?> kindOf(Command command) {
        return command instanceof Command.FromSession request ? request.body().getClass() : command.getClass();
    }

    private synchronized Delivery recordAndChooseDelivery(Class<?> kind, Command command) {
        proposedCommands.add(command);
        for (int i = 0; i < rules.size(); i++) {
            DeliveryRule rule = rules.get(i);
            if (rule.kind == kind) {
                if (rule.times == 1) {
                    rules.remove(i);
                } else {
                    rules.set(i, new DeliveryRule(kind, rule.delivery, rule.times - 1));
                }
                return rule.delivery;
            }
        }
        return Delivery.ANSWERED;
    }

    private synchronized Result apply(Command command) {
        logIndex++;
        Applied applied = ledger.apply(logIndex, 1, new Entry(1_000 + logIndex, List.of(command)));
        return applied.results().get(0);
    }

    private static <T> CompletableFuture<T> failedFuture(GroupException.Knowledge knowledge, String message) {
        return CompletableFuture.failedFuture(new GroupException(knowledge, message));
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        if (unresponsive) {
            return new CompletableFuture<>();
        }
        if (leaderless) {
            return failedFuture(GroupException.Knowledge.NOT_DONE, "no leader");
        }
        synchronized (this) {
            answeredQueries.merge(query.getClass(), 1, Integer::sum);
            return CompletableFuture.completedFuture(ledger.answer(query));
        }
    }

    @Override
    public CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        long nowNs = System.nanoTime();
        return query(query).thenApply(answer -> new ReadAnswer(answer, logIndex, nowNs));
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(SessionId session) {
        synchronized (this) {
            heartbeatCount++;
            notifyAll();
            if (unresponsive) {
                return new CompletableFuture<>();
            }
            return heartbeatDelivery == Delivery.ANSWERED && !leaderless
                    ? CompletableFuture.completedFuture(ledger.isAlive(session))
                    : failedFuture(GroupException.Knowledge.UNKNOWN, "no heartbeat today");
        }
    }

    public synchronized void setHeartbeatDelivery(Delivery delivery) {
        heartbeatDelivery = delivery;
    }

    /** Waits until the given number of additional heartbeats has arrived. */
    public synchronized void awaitHeartbeats(int more) throws InterruptedException {
        awaitTotalHeartbeats(heartbeatCount + more);
    }

    public synchronized void awaitTotalHeartbeats(int wanted) throws InterruptedException {
        long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (heartbeatCount < wanted) {
            if (System.nanoTime() - untilNanos >= 0) {
                throw new AssertionError(heartbeatCount + " heartbeats in 60 s, not " + wanted);
            }
            wait(100);
        }
    }

    @Override
    public CompletableFuture<Void> inquire(List<Gtrid> gtrids) {
        groupListener.get().ownerAsked(gtrids);
        return CompletableFuture.completedFuture(null);
    }

    /** Proposes the decision without collecting votes, because this fake has no joined sessions. */
    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs) {
        return propose(decide);
    }

    @Override
    public CompletableFuture<Void> vote(JoinedVote vote) {
        return CompletableFuture.completedFuture(null);
    }

    /** Reports the watch as lost at once, because this fake does not support watches. */
    @Override
    public Watch watch(Topics topics, WatchPoint from, WatchListener listener) {
        listener.lost("this group tells watchers nothing", true);
        return () -> {};
    }

    @Override
    public void onNews(GroupNews listener) {
        groupListener.set(listener);
    }

    public GroupNews groupListener() {
        return groupListener.get();
    }

    /** Ends the session in the ledger without notifying its client. */
    public void endSession(SessionId session) {
        apply(new Command.EndSession(session, EndReason.OPERATOR, 0));
    }

    /** Returns the transaction's outcome according to the ledger. */
    public synchronized Outcome outcome(Gtrid gtrid) {
        return ledger.outcome(gtrid);
    }

    public synchronized List<Answer.SessionInfo> sessions() {
        return ledger.aliveSessions();
    }

    /** Returns all commands or command bodies of this class that were sent, whether or not they were delivered. */
    public synchronized <T> List<T> sentCommands(Class<T> kind) {
        List<T> sent = new ArrayList<>();
        for (Command command : proposedCommands) {
            Object body = command instanceof Command.FromSession request ? request.body() : command;
            if (kind.isInstance(body)) {
                sent.add(kind.cast(body));
            }
        }
        return sent;
    }

    /** Returns the requests that were sent with a body of this class, including their headers. */
    public synchronized List<Command.FromSession> requests(Class<? extends SessionCommand> kind) {
        List<Command.FromSession> sent = new ArrayList<>();
        for (Command command : proposedCommands) {
            if (command instanceof Command.FromSession request && kind.isInstance(request.body())) {
                sent.add(request);
            }
        }
        return sent;
    }

    public synchronized int unfinishedTransactionCount() {
        return ((Answer.Status) ledger.answer(new Query.Status())).transactionsUnfinished();
    }

    @Override
    public void close() {
        // There are no resources to release.
    }
}
