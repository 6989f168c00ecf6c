package io.nemcon.node;

import io.nemcon.core.calls.AdmittedCalls;
import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerCallFacts;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests about calls of services from {@link AdmittedCalls}, while this node leads. A join enters the log
 * together with the decision. That of a longer transaction enters it earlier, so that operators and the detection of
 * deadlocks see it, and the end of its session aborts the transaction. Apply thread only.
 */
final class CallAdmission {

    /** The interval at which lasting joins are logged, and unanswered notifications are repeated. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How long a request waits for reports, or for another instance to leave the transaction. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private record Waiter(CallRequest request, CompletableFuture<CallAnswer> answer, long sinceNs) {}

    private final Host host;
    private final Supplier<Ledger> ledger;
    private final Attachments attachments;
    private final Consumer<Command> proposeSoon;
    private final Consumer<Effect.JoinedDecided> onDecided;
    private final List<Waiter> waiters = new ArrayList<>();

    /** Null unless this node leads. */
    private @Nullable AdmittedCalls calls;

    private long lookedNs;

    /**
     * @param proposeSoon proposes a command that may wait for another one to share an entry with
     * @param onDecided is told of a decision that the ledger has made without knowing any join of the transaction
     */
    CallAdmission(
            Host host,
            Supplier<Ledger> ledger,
            Attachments attachments,
            Consumer<Command> proposeSoon,
            Consumer<Effect.JoinedDecided> onDecided) {
        this.host = host;
        this.ledger = ledger;
        this.attachments = attachments;
        this.proposeSoon = proposeSoon;
        this.onDecided = onDecided;
    }

    /** Begins a term. The ledger has applied its first entry. */
    void lead() {
        calls = new AdmittedCalls(new LedgerCallFacts(ledger.get()));
        lookedNs = host.nanoTime();
        calls().unreported().forEach(this::askForReport);
    }

    /**
     * Forgets everything, because this node's leadership is over or a new term of it begins. The next leader waits for the
     * services, so they are told to look for it before their next heartbeats are due.
     */
    void follow(String leader) {
        if (calls != null) {
            new LedgerCallFacts(ledger.get())
                    .services()
                    .forEach(session -> attachments.tell(session, GroupNews::leaderFound));
        }
        calls = null;
        takeWaiters().forEach(waiter -> waiter.answer.completeExceptionally(new NotLeaderException(leader)));
    }

    /** Returns the calls of this term. Only for a leader. */
    AdmittedCalls calls() {
        return Objects.requireNonNull(calls, "this node does not lead");
    }

    /** Asks a session that has just connected for its report, if that is missing. */
    void attached(SessionId session) {
        if (calls != null && calls.awaitsReportOf(session)) {
            askForReport(session);
        }
    }

    private void askForReport(SessionId session) {
        long epoch = calls().epoch();
        attachments.tell(session, listener -> listener.callsWanted(session, epoch));
    }

    void serve(CallRequest request, CompletableFuture<CallAnswer> answer) {
        answerOrKeep(new Waiter(request, answer, host.nanoTime()), true);
        if (request instanceof CallRequest.Release || request instanceof CallRequest.Report) {
            takeWaiters().forEach(waiter -> answerOrKeep(waiter, false));
        }
    }

    /** @param asks whether an instance that is in the way is asked to leave */
    private void answerOrKeep(Waiter waiter, boolean asks) {
        CallAnswer answer = calls().answer(waiter.request);
        boolean waits = answer instanceof CallAnswer.NotYet && !(waiter.request instanceof CallRequest.Report);
        if (answer instanceof CallAnswer.OtherInstance other && waiter.request instanceof CallRequest.Admit admit) {
            SessionId holder = other.holder();
            waits = !holder.equals(admit.gtrid().session());
            if (waits && asks) {
                attachments.tell(holder, listener -> listener.instanceWanted(holder, admit.gtrid()));
            }
        }
        if (waits && host.nanoTime() - waiter.sinceNs < WAIT_NS) {
            waiters.add(waiter);
        } else {
            waiter.answer.complete(answer);
        }
    }

    private List<Waiter> takeWaiters() {
        List<Waiter> all = List.copyOf(waiters);
        waiters.clear();
        return all;
    }

    /** Admits no more calls to a transaction, and proposes its joins. Its decision has to be proposed next. */
    void closeAndLog(Gtrid gtrid) {
        calls().close(gtrid);
        calls().joinsToLog(gtrid).forEach(proposeSoon);
    }

    /** Returns the effects of an applied entry, in which decisions also name the joins that were not in the log. */
    List<Effect> withAllJoins(Entry entry, List<Effect> effects) {
        AdmittedCalls admitted = calls;
        if (admitted == null || admitted.isIdle()) {
            return effects;
        }
        List<Effect> all = new ArrayList<>(effects.size() + 1);
        for (Effect effect : effects) {
            all.add(
                    effect instanceof Effect.JoinedDecided decided
                            ? new Effect.JoinedDecided(
                                    decided.gtrid(),
                                    decided.outcome(),
                                    decided.reason(),
                                    admitted.remove(decided.gtrid(), decided.joins()))
                            : effect);
        }
        for (Command command : entry.commands()) {
            if (command instanceof Command.FromSession request
                    && request.body() instanceof SessionCommand.Decide decide
                    && admitted.has(decide.gtrid())) {
                removeIfDecided(decide.gtrid(), all::add);
            }
        }
        return all;
    }

    private void removeIfDecided(Gtrid gtrid, Consumer<Effect.JoinedDecided> listener) {
        Outcome outcome = ledger.get().outcome(gtrid);
        List<SessionId> joins = outcome == Outcome.PENDING ? List.of() : calls().remove(gtrid, List.of());
        if (!joins.isEmpty()) {
            listener.accept(
                    new Effect.JoinedDecided(gtrid, outcome, ledger.get().reason(gtrid), joins));
        }
    }

    boolean isIdle() {
        return calls == null || (calls.isIdle() && waiters.isEmpty());
    }

    void tick(long nowNs) {
        if (isIdle()) {
            return;
        }
        boolean due = nowNs - lookedNs >= INTERVAL_NS;
        if (due) {
            lookedNs = nowNs;
            calls().unreported().forEach(this::askForReport);
            for (Gtrid gtrid : calls().lastingTransactions()) {
                removeIfDecided(gtrid, onDecided);
                calls().joinsToLog(gtrid).forEach(proposeSoon);
            }
        }
        takeWaiters().forEach(waiter -> answerOrKeep(waiter, due));
    }
}
