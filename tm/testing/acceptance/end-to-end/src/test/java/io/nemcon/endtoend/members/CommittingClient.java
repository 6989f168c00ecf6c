package io.nemcon.endtoend.members;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.GroupChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An application that commits one transaction after another, and remembers which it was told are committed. One thread.
 */
final class CommittingClient {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final int TTL_MS = 600_000;

    private final GroupChannel group;
    private final SessionId session;
    private final Answer.Status status;
    private final List<Gtrid> committed = new ArrayList<>();
    private final AtomicLong locks = new AtomicLong();

    CommittingClient(GroupChannel group) {
        this.group = group;
        Command opening = new JoinSecret(System.nanoTime(), 0).openSession(SessionKind.CLIENT, "shop", TTL_MS);
        this.session = ((Result.SessionOpened) get(group.propose(opening))).session();
        this.status = (Answer.Status) get(group.query(new Query.Status()));
    }

    Gtrid commit() {
        Gtrid gtrid = new Gtrid(status.group(), status.incarnation(), session, committed.size() + 1);
        Result result = get(group.propose(new Command.FromSession(
                new RequestHeader(session, 0, 0, 0),
                new SessionCommand.Decide(
                        gtrid,
                        Decision.COMMIT,
                        Reason.NONE,
                        List.of(new DecidedBranch(ORDERS, 0, new Witness("731")))))));
        if (!result.equals(new Result.Decided(Outcome.COMMITTED, Reason.NONE))) {
            throw new AssertionError("tx " + gtrid + ": " + result);
        }
        committed.add(gtrid);
        return gtrid;
    }

    /** Commits one transaction after another, on a thread of its own, until this is closed. */
    AutoCloseable commitAllTheTime() {
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
            while (!enough.get()) {
                commit();
            }
        });
        return () -> {
            enough.set(true);
            get(work);
        };
    }

    /** Asks for the outcomes of the latest transactions that it was told are committed. */
    Query latest() {
        return new Query.Outcomes(
                List.copyOf(committed.subList(Math.max(0, committed.size() - 1_000), committed.size())));
    }

    /** Takes a lock of the session's; what was said against it if it is refused. */
    String lock() {
        long number = locks.incrementAndGet();
        LockWant want = LockWant.exclusive(new LockName("cash-" + number));
        Command claim = new Command.FromSession(
                new RequestHeader(session, number, 1, 0), new LockCommand.Acquire(1, 0, List.of(want), false, 0, ""));
        try {
            Result result = get(group.propose(claim));
            return result instanceof Result.LockGranted ? "granted" : result.toString();
        } catch (CompletionException refused) {
            return String.valueOf(refused.getCause().getMessage());
        }
    }

    List<Gtrid> committed() {
        return committed;
    }

    static List<Outcome> outcomes(Answer answer) {
        return ((Answer.Outcomes) answer)
                .outcomes().stream().map(Answer.OutcomeOf::outcome).toList();
    }

    static <T> T get(CompletableFuture<T> future) {
        return future.orTimeout(GroupClients.TIMEOUT.toSeconds() * 2, TimeUnit.SECONDS)
                .join();
    }
}
