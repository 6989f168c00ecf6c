package io.nemcon.node;

import io.nemcon.core.calls.AdmittedCalls;
import io.nemcon.core.commit.JoinedVotes;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.node.host.Host;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits transactions that other sessions have joined, while this node leads: collects the votes and proposes the
 * decision. All its state is in memory: {@link CallAdmission} knows who has joined, the next leader asks for votes again,
 * and the owner repeats its request until the transaction is decided. Apply thread only.
 *
 * <p>The decision names the joins that have voted, and is refused if another one came in between. Not chosen: a tree in
 * which each process decides for those that it called, as in WS-AtomicTransaction, because each would need a log; votes
 * as entries of the log, because whoever has voted can say it again.
 */
final class JoinedCommits {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedCommits.class);
    private static final long ASK_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * Time after which a waiting owner is told that the transaction is undecided, and asks again. So no request takes
     * long.
     */
    private static final long ANSWER_WITHIN_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long VOTES_WITHIN_MS_MIN = 1_000;
    private static final long VOTES_WITHIN_MS_MAX = 600_000;
    private static final Result UNDECIDED = new Result.Decided(Outcome.PENDING, Reason.NONE);

    /** The sessions that were asked before the owner's request to commit, and the votes that they have sent. */
    private record EarlyVotes(List<SessionId> asked, long askedNs, Map<SessionId, JoinedVote> votes) {

        /** As in {@link JoinedVotes}, a NO is never taken back. */
        void add(JoinedVote vote) {
            if (asked.contains(vote.session())) {
                votes.merge(vote.session(), vote, (before, now) -> before.vote() == Vote.NO ? before : now);
            }
        }
    }

    /** A transaction whose votes are being collected. */
    private static final class Commit {
        final Command.FromSession request;
        final Gtrid gtrid;
        final JoinedVotes votes;
        final long startIndex;
        final long deadlineNs;
        long askedNs;
        boolean askedOnce;

        /** Whether a decision is on its way into the log. */
        boolean proposed;

        /** Whether the ledger has refused the join of a session that has work in the transaction. */
        boolean joinRefused;

        /** The owner's newest request, and since when it waits; null if none does. */
        @Nullable
        CompletableFuture<Result> waiting;

        long waitingSinceNs;

        Commit(
                LedgerProtocol.CommitJoined asked,
                SessionCommand.Decide decide,
                List<SessionId> joins,
                long deadlineNs) {
            this.request = asked.decide();
            this.startIndex = asked.startIndex();
            this.gtrid = decide.gtrid();
            this.votes = new JoinedVotes(decide, joins);
            this.deadlineNs = deadlineNs;
        }

        void await(CompletableFuture<Result> answer, long nowNs) {
            answer(UNDECIDED);
            waiting = answer;
            waitingSinceNs = nowNs;
        }

        void answer(Result result) {
            CompletableFuture<Result> answer = waiting;
            waiting = null;
            if (answer != null) {
                answer.complete(result);
            }
        }

        void fail(Throwable why) {
            CompletableFuture<Result> answer = waiting;
            waiting = null;
            if (answer != null) {
                answer.completeExceptionally(why);
            }
        }
    }

    private final Host host;
    private final Supplier<Ledger> ledger;
    private final CallAdmission admission;
    private final Function<Command, CompletableFuture<Result>> propose;
    private final BiConsumer<SessionId, Gtrid> ask;
    private final Map<Gtrid, Commit> underWay = new LinkedHashMap<>();

    /** The transactions whose owners are still preparing. Each has joins, which limits their number. */
    private final Map<Gtrid, EarlyVotes> early = new HashMap<>();

    /**
     * @param propose completes on the apply thread
     * @param ask asks a session for its vote; the message may be lost
     */
    JoinedCommits(
            Host host,
            Supplier<Ledger> ledger,
            CallAdmission admission,
            Function<Command, CompletableFuture<Result>> propose,
            BiConsumer<SessionId, Gtrid> ask) {
        this.host = host;
        this.ledger = ledger;
        this.admission = admission;
        this.propose = propose;
        this.ask = ask;
    }

    /** Asks for the votes while the owner prepares. Nothing is decided before the owner asks to {@link #commit}. */
    void requestVotes(Gtrid gtrid) {
        List<SessionId> joins = admission.calls().joinsOf(gtrid);
        if (!joins.isEmpty() && !underWay.containsKey(gtrid) && !early.containsKey(gtrid)) {
            early.put(gtrid, new EarlyVotes(joins, host.nanoTime(), new LinkedHashMap<>()));
            joins.forEach(session -> ask.accept(session, gtrid));
        }
    }

    /** Begins to commit a transaction for its owner, which may have asked before. */
    void commit(LedgerProtocol.CommitJoined asked, CompletableFuture<Result> answer) {
        SessionCommand.Decide decide = (SessionCommand.Decide) asked.decide().body();
        Commit there = underWay.get(decide.gtrid());
        if (there != null) {
            there.await(answer, host.nanoTime());
            return;
        }
        List<SessionId> joins = admission.calls().joinsOf(decide.gtrid());
        long withinMs = Math.max(VOTES_WITHIN_MS_MIN, Math.min(VOTES_WITHIN_MS_MAX, asked.votesWithinMs()));
        Commit begun = new Commit(asked, decide, joins, host.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs));
        begun.await(answer, host.nanoTime());
        EarlyVotes known = early.remove(begun.gtrid);
        if (known != null) {
            known.votes().values().forEach(begun.votes::recordVote);
            begun.askedOnce = known.asked().equals(joins);
            begun.askedNs = known.askedNs();
        }
        underWay.put(begun.gtrid, begun);
        goOn(begun);
    }

    /** Counts a session's vote. One that is not waited for is ignored: a leader asks for votes when it needs them. */
    void voted(JoinedVote vote) {
        Commit commit = underWay.get(vote.gtrid());
        EarlyVotes known = early.get(vote.gtrid());
        if (commit != null) {
            commit.votes.recordVote(vote);
            goOn(commit);
        } else if (known != null) {
            known.add(vote);
        }
    }

    /** Goes on with the commits that may have waited for a report. */
    void onReport() {
        List.copyOf(underWay.values()).forEach(this::goOn);
    }

    boolean isIdle() {
        return underWay.isEmpty();
    }

    void tick(long nowNs) {
        for (Commit commit : List.copyOf(underWay.values())) {
            goOn(commit);
            if (commit.waiting != null && nowNs - commit.waitingSinceNs >= ANSWER_WITHIN_NS) {
                commit.answer(UNDECIDED);
            }
        }
    }

    private void goOn(Commit commit) {
        if (commit.proposed) {
            return;
        }
        SessionCommand.Decide decision = decisionOf(commit);
        long nowNs = host.nanoTime();
        if (decision == null && nowNs - commit.deadlineNs >= 0) {
            LOG.warn(
                    "tx {}: the joined sessions {} did not vote in time, so the leader decides ABORT",
                    commit.gtrid,
                    commit.votes.sessionsWithoutVote());
            decision = commit.votes.abortDecision(Reason.JOINED_UNANSWERED);
        }
        if (decision != null) {
            decide(commit, decision);
        } else if (!commit.askedOnce || nowNs - commit.askedNs >= ASK_AGAIN_NS) {
            commit.askedOnce = true;
            commit.askedNs = nowNs;
            commit.votes.sessionsWithoutVote().forEach(session -> ask.accept(session, commit.gtrid));
        }
    }

    /** Returns what to propose; null while votes are missing, or while it is not known who has joined. */
    private SessionCommand.@Nullable Decide decisionOf(Commit commit) {
        if (commit.startIndex <= ledger.get().index() && ledger.get().outcome(commit.gtrid) != Outcome.PENDING) {
            return (SessionCommand.Decide) commit.request.body(); // The ledger answers with the outcome.
        }
        AdmittedCalls.Knowledge knowledge = commit.startIndex == 0
                ? AdmittedCalls.Knowledge.COMPLETE
                : admission.calls().knowledgeOf(commit.startIndex);
        if (knowledge == AdmittedCalls.Knowledge.LOST) {
            return commit.votes.abortDecision(Reason.JOINED_SESSION_ENDED);
        } else if (commit.joinRefused) {
            return commit.votes.abortDecision(Reason.LIMIT_REACHED);
        }
        SessionCommand.Decide decision = commit.votes.decision();
        if (decision != null && decision.decision() == Decision.ABORT) {
            return decision;
        }
        // Later joins are asked only after all others have voted, because a service may call them until then.
        List<SessionId> joins = decision == null ? null : admission.calls().joinsOf(commit.gtrid);
        if (joins != null && !joins.equals(commit.votes.joinedSessions())) {
            commit.votes.setJoinedSessions(joins);
            commit.askedOnce = false;
            decision = commit.votes.decision();
        }
        return knowledge == AdmittedCalls.Knowledge.COMPLETE ? decision : null;
    }

    private void decide(Commit commit, SessionCommand.Decide decision) {
        JoinedVote refusal = commit.votes.firstNoVote();
        if (refusal != null) {
            LOG.info(
                    "tx {}: joined session {} voted NO: {}",
                    commit.gtrid,
                    refusal.session(),
                    ForeignText.shown(refusal.why()));
        }
        commit.proposed = true;
        admission.closeAndLog(commit.gtrid);
        propose.apply(new Command.FromSession(commit.request.header(), decision))
                .whenComplete((result, failure) -> decided(commit, decision, result, failure));
    }

    private void decided(
            Commit commit, SessionCommand.Decide decision, @Nullable Result result, @Nullable Throwable failure) {
        if (underWay.get(commit.gtrid) != commit) {
            return; // answered when the entry was applied, or this node no longer leads
        }
        if (result instanceof Result.JoinsDiffer differ) {
            commit.proposed = false;
            commit.joinRefused = !differ.joins().containsAll(decision.joins());
            goOn(commit);
        } else if (result != null) {
            underWay.remove(commit.gtrid);
            commit.answer(result);
        } else if (failure instanceof GroupException notTaken
                && !(failure instanceof NotLeaderException)
                && notTaken.knowledge() == GroupException.Knowledge.NOT_DONE) {
            commit.proposed = false; // proposed again by the next tick
        } else {
            underWay.remove(commit.gtrid);
            commit.fail(
                    failure == null
                            ? new GroupException(
                                    GroupException.Knowledge.UNKNOWN, "the replicated log returned" + " no result")
                            : failure);
        }
    }

    /**
     * Returns which joined session made a transaction abort, and why; empty if none did. Call it before {@link
     * #decided}.
     */
    String causeOf(Effect.JoinedDecided decided) {
        Commit commit = underWay.get(decided.gtrid());
        JoinedVote refusal = commit == null ? null : commit.votes.firstNoVote();
        if (decided.reason() == Reason.JOINED_VOTED_NO && refusal != null) {
            return service(List.of(refusal.session())) + " voted NO: " + ForeignText.shown(refusal.why());
        } else if (decided.reason() == Reason.JOINED_UNANSWERED && commit != null) {
            List<SessionId> silent = commit.votes.sessionsWithoutVote();
            return silent.isEmpty()
                    ? service(admission.calls().unreported()) + " did not report to the new leader in time"
                    : service(silent) + " did not vote in time";
        } else if (decided.reason() == Reason.JOINED_SESSION_ENDED) {
            List<SessionId> ended = decided.joins().stream()
                    .filter(session -> !ledger.get().isAlive(session))
                    .toList();
            return ended.isEmpty()
                    ? AdmittedCalls.LOST_MESSAGE
                    : service(ended) + " stopped or lost its session before the decision";
        }
        return "";
    }

    private String service(List<SessionId> sessions) {
        return "the service " + PhaseTwoWaits.describe(ledger.get(), sessions);
    }

    /**
     * Answers the owner when the ledger has applied a decision, be it this node's or an earlier one of another node.
     */
    void decided(Effect.JoinedDecided decided) {
        early.remove(decided.gtrid());
        Commit commit = underWay.remove(decided.gtrid());
        if (commit != null) {
            commit.answer(new Result.Decided(decided.outcome(), decided.reason()));
        }
    }

    /** Fails all commits under way, because this node's leadership is over or a new term of it begins. */
    void follow(String leader) {
        List<Commit> all = List.copyOf(underWay.values());
        underWay.clear();
        early.clear();
        all.forEach(commit -> commit.fail(new NotLeaderException(leader)));
    }
}
