package io.nemcon.node;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerCallFacts;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the owner of a decided transaction when the sessions that joined it have carried the decision out. Their
 * acknowledgements are kept only in this leader's memory. Where one is missing, as after a change of leader or from a
 * session of an earlier release, the ledger's list of unfinished branches decides. Apply thread only.
 */
final class PhaseTwoWaits {

    /** Decided transactions that are remembered. Beyond this limit the oldest are left to the ledger. */
    private static final int RECENT_MAX = 100_000;

    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long TELL_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Time after which a waiting owner is answered, and asks again. So no request takes long. */
    private static final long ANSWER_WITHIN_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int NAMES_SHOWN_MAX = 8;

    /** @param joins empty if the decision was applied before this node led */
    private record Decided(List<SessionId> joins, String cause, long sinceNs, Map<SessionId, Boolean> visible) {}

    private static final class Waiter {
        final PhaseTwo.Wait request;
        final Decided decided;
        final CompletableFuture<PhaseTwo.Progress> answer;
        final long sinceNs;
        long toldNs;

        Waiter(PhaseTwo.Wait request, Decided decided, CompletableFuture<PhaseTwo.Progress> answer, long nowNs) {
            this.request = request;
            this.decided = decided;
            this.answer = answer;
            this.sinceNs = nowNs;
            this.toldNs = decided.joins().isEmpty() ? nowNs - TELL_AGAIN_NS : nowNs;
        }
    }

    private final Host host;
    private final Supplier<Ledger> ledger;
    private final Attachments attachments;
    private final Map<Gtrid, Decided> recent = new LinkedHashMap<>();
    private final Map<Gtrid, Waiter> waiters = new LinkedHashMap<>();

    PhaseTwoWaits(Host host, Supplier<Ledger> ledger, Attachments attachments) {
        this.host = host;
        this.ledger = ledger;
        this.attachments = attachments;
    }

    /** @param cause why a joined session made the transaction abort; empty if none did */
    void decided(Effect.JoinedDecided decision, String cause) {
        remember(decision.gtrid(), decision.joins(), cause);
    }

    private Decided remember(Gtrid gtrid, List<SessionId> joins, String cause) {
        if (recent.size() >= RECENT_MAX) {
            recent.remove(recent.keySet().iterator().next());
        }
        Decided decided = new Decided(joins, cause, host.nanoTime(), new HashMap<>());
        recent.put(gtrid, decided);
        return decided;
    }

    void acknowledged(PhaseTwo.Acknowledgement acknowledgement) {
        Decided decided = recent.get(acknowledgement.gtrid());
        if (decided == null || decided.visible().size() > 2 * CommandCodec.JOINS_MAX) {
            return;
        }
        decided.visible().merge(acknowledgement.session(), acknowledgement.visible(), Boolean::logicalOr);
        Waiter waiter = waiters.get(acknowledgement.gtrid());
        if (waiter != null) {
            goOn(waiter, host.nanoTime());
        }
    }

    void await(PhaseTwo.Wait request, CompletableFuture<PhaseTwo.Progress> answer) {
        Decided known = recent.get(request.gtrid());
        Decided decided = known == null ? remember(request.gtrid(), List.of(), "") : known;
        Waiter waiter = new Waiter(request, decided, answer, host.nanoTime());
        Waiter replaced = waiters.put(request.gtrid(), waiter);
        if (replaced != null) {
            answer(replaced, false);
        }
        if (new LedgerCallFacts(ledger.get()).keepsLocksFor(request.gtrid())) {
            attachments.tell(request.gtrid().session(), GroupNews::finishedWanted);
        }
        goOn(waiter, waiter.sinceNs);
    }

    boolean isIdle() {
        return waiters.isEmpty();
    }

    void tick(long nowNs) {
        List.copyOf(waiters.values()).forEach(waiter -> goOn(waiter, nowNs));
        Iterator<Decided> oldestFirst = recent.values().iterator();
        while (oldestFirst.hasNext() && nowNs - oldestFirst.next().sinceNs() >= KEPT_NS) {
            oldestFirst.remove();
        }
    }

    private void goOn(Waiter waiter, long nowNs) {
        Gtrid gtrid = waiter.request.gtrid();
        Outcome outcome = ledger.get().outcome(gtrid);
        boolean over = outcome != Outcome.PENDING && isOver(waiter, outcome);
        if (over || nowNs - waiter.sinceNs >= ANSWER_WITHIN_NS) {
            waiters.remove(gtrid, waiter);
            answer(waiter, over);
        } else if (outcome != Outcome.PENDING && nowNs - waiter.toldNs >= TELL_AGAIN_NS) {
            waiter.toldNs = nowNs; // A session that is done answers with a new acknowledgement.
            awaited(waiter)
                    .forEach(session -> attachments.tell(session, listener -> listener.joinedDecided(gtrid, outcome)));
        }
    }

    private boolean isOver(Waiter waiter, Outcome outcome) {
        List<SessionId> joins = waiter.decided.joins();
        Map<SessionId, Boolean> visible = waiter.decided.visible();
        if (!joins.isEmpty() && joins.stream().allMatch(session -> visible.getOrDefault(session, false))) {
            return true;
        }
        boolean awaitsBranch = outcome == Outcome.COMMITTED
                && ledger.get().hasUnfinishedJoinedBranch(waiter.request.gtrid())
                && heuristicOutcome(waiter).isEmpty(); // Such a branch stays unfinished until an agent has seen it.
        return !awaitsBranch
                && waiter.request.acknowledging().stream()
                        .allMatch(session ->
                                visible.containsKey(session) || !ledger.get().isAlive(session));
    }

    private static Stream<SessionId> awaited(Waiter waiter) {
        return Stream.concat(waiter.decided.joins().stream(), waiter.request.acknowledging().stream())
                .distinct()
                .filter(session -> !waiter.decided.visible().getOrDefault(session, false));
    }

    private void answer(Waiter waiter, boolean over) {
        String detail = over
                ? heuristicOutcome(waiter)
                : describe(ledger.get(), awaited(waiter).toList());
        waiter.answer.complete(new PhaseTwo.Progress(over, detail, waiter.decided.cause()));
    }

    private String heuristicOutcome(Waiter waiter) {
        return new LedgerCallFacts(ledger.get()).heuristicOutcomeOf(waiter.request.gtrid());
    }

    /** Names joined sessions, for messages. */
    static String describe(Ledger ledger, List<SessionId> sessions) {
        return sessions.stream()
                .limit(NAMES_SHOWN_MAX)
                .map(session -> "'" + ForeignText.shown(ledger.nameOf(session)) + "' (" + session + ")")
                .collect(Collectors.joining(", "));
    }

    /** Fails all waits, because this node's leadership is over or a new term of it begins. */
    void follow(String leader) {
        List<Waiter> all = List.copyOf(waiters.values());
        waiters.clear();
        recent.clear();
        all.forEach(waiter -> waiter.answer.completeExceptionally(new NotLeaderException(leader)));
    }
}
