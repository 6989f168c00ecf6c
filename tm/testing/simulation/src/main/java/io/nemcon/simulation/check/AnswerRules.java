package io.nemcon.simulation.check;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.LockNews;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.Scheduler;
import io.nemcon.simulation.network.TraceFormat;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Checks the answers of nodes against the log: P5, and P9 and P10 as far as answers show them. */
final class AnswerRules {

    private static final long MILLI = 1_000_000;

    private final Scheduler scheduler;
    private final LoggedDecisions decisions;
    private final LeaseRules leases;
    private final Predicate<Gtrid> finishedEverywhere;
    private final BiConsumer<Rule, String> violated;

    /** @param finishedEverywhere whether no branch of a decided transaction is left prepared */
    AnswerRules(
            Scheduler scheduler,
            LoggedDecisions decisions,
            LeaseRules leases,
            Predicate<Gtrid> finishedEverywhere,
            BiConsumer<Rule, String> violated) {
        this.scheduler = scheduler;
        this.decisions = decisions;
        this.leases = leases;
        this.finishedEverywhere = finishedEverywhere;
        this.violated = violated;
    }

    /** Called when a service has answered a request that it received at {@code receivedNs}. */
    void answered(Machine server, Object connection, long receivedNs, int method, byte[] request, byte[] reply) {
        switch (method) {
            case LedgerProtocol.PROPOSE -> {
                Result result = ResultCodec.decode(reply);
                proposed(server, CommandCodec.decode(request), result);
                if (result instanceof Result.SessionOpened opened) {
                    decisions
                            .findSession(opened.session())
                            .ifPresent(session ->
                                    leases.opened(server.name(), connection, receivedNs, session, scheduler.nowNs()));
                }
            }
            case LedgerProtocol.COMMIT_JOINED ->
                commitAsked(server, LedgerProtocol.decodeCommitJoined(request).decide(), ResultCodec.decode(reply));
            case LedgerProtocol.QUERY -> {
                Answer answer = AnswerCodec.decode(reply);
                queried(server, receivedNs, answer);
                if (answer instanceof LockAnswer.Claims claims
                        && QueryCodec.decode(request) instanceof LockQuery.Claims asked) {
                    claims.claims().forEach(one -> granted(asked.session(), one.claim(), one.token()));
                }
            }
            case LedgerProtocol.HEARTBEAT -> renewed(server, connection, receivedNs, request, reply);
            default -> {
                // carries nothing that could be wrong
            }
        }
    }

    /** Checks P5 and P10. */
    private void proposed(Machine server, Command command, Result result) {
        if (!ValidAnswers.fits(command, result)) {
            violated.accept(Rule.P5, server + " answers " + TraceFormat.of(command) + " with " + result);
        }
        if (command instanceof Command.FromOperator operator
                && operator.body() instanceof OperatorCommand.Resolve resolve
                && result instanceof Result.Decided decided) {
            checkOutcome(server, resolve.gtrid(), decided.outcome());
        } else if (command instanceof Command.FromSession from) {
            violatedIf(Rule.P10, decisions.resources().wrongAnswer(from.header().session(), from.body(), result));
            if (from.body() instanceof SessionCommand.Decide decide && result instanceof Result.Decided decided) {
                checkOutcome(server, decide.gtrid(), decided.outcome());
            }
            if (from.body() instanceof LockCommand.Announce announce && result instanceof Result.Decided decided) {
                checkOutcome(server, announce.gtrid(), decided.outcome());
            }
            if (result instanceof Result.LockGranted granted) {
                granted(from.header().session(), from.header().number(), granted.token());
            }
        }
    }

    /** Checks P7. */
    private void granted(SessionId session, long claim, long token) {
        if (token != 0) {
            violatedIf(Rule.P7, decisions.locks().granted(session, claim, token, finishedEverywhere));
        }
    }

    /**
     * Checks P5. PENDING is not checked: it means that votes are still being requested, is no read of the ledger, and
     * the owner asks again at once.
     */
    private void commitAsked(Machine server, Command.FromSession command, Result result) {
        boolean pending = result instanceof Result.Decided decided && decided.outcome() == Outcome.PENDING;
        if (!pending) {
            proposed(server, command, result);
        }
    }

    /** Checks P5: a process that has joined is told the first decision. */
    void pushed(Machine server, int method, byte[] payload) {
        if (method == LedgerProtocol.JOINED_DECIDED) {
            LedgerProtocol.JoinedDecided decided = LedgerProtocol.decodeJoinedDecided(payload);
            checkOutcome(server, decided.gtrid(), decided.outcome());
        } else if (method == LedgerProtocol.LOCK_NEWS) {
            LockNews event = LedgerProtocol.decodeLockNews(payload);
            granted(event.session(), event.claim(), event.token());
        }
    }

    private void queried(Machine server, long receivedNs, Answer answer) {
        if (answer instanceof Answer.Outcomes outcomes) {
            for (Answer.OutcomeOf one : outcomes.outcomes()) {
                if (one.outcome() == Outcome.PENDING) {
                    checkStillPending(server, one.gtrid(), receivedNs);
                } else {
                    checkOutcome(server, one.gtrid(), one.outcome());
                    checkStillKnown(server, one, receivedNs);
                }
            }
        } else if (answer instanceof Answer.Unfinished unfinished) {
            for (Answer.UnfinishedBranch one : unfinished.branches()) {
                boolean commit = one.decision() == Decision.COMMIT;
                checkOutcome(server, one.branch().gtrid(), commit ? Outcome.COMMITTED : Outcome.ABORTED);
            }
        }
    }

    /** Checks P5: the answer is the log's decision, and no other. */
    private void checkOutcome(Machine server, Gtrid gtrid, Outcome said) {
        Outcome truth = decisions.outcome(gtrid);
        if (decisions.isGuessed(gtrid)) {
            return;
        }
        if (said == Outcome.FORGOTTEN) {
            if (decisions.forgottenNs(gtrid.session()) > scheduler.nowNs()) {
                violated.accept(
                        Rule.P5, server + " says FORGOTTEN of " + TraceFormat.of(gtrid) + ", the log says " + truth);
            }
        } else if (said != truth && !(said == Outcome.ABORTED && decisions.isCommittedLate(gtrid))) {
            violated.accept(
                    Rule.P5, server + " says " + said + " of " + TraceFormat.of(gtrid) + ", the log says " + truth);
        }
    }

    /** Checks P5: a read is linearizable, so it includes every decision that was made before it was requested. */
    private void checkStillPending(Machine server, Gtrid gtrid, long receivedNs) {
        LoggedDecisions.Decided decided = decisions.decided(gtrid);
        if (decided == null || decided.decision() != Decision.COMMIT && decisions.mayBeDecidedThere(gtrid)) {
            return; // undecided, or perhaps not final
        }
        if (decided.atNs() < receivedNs) {
            violated.accept(
                    Rule.P5,
                    server + " says PENDING of " + TraceFormat.of(gtrid) + ", decided " + decided.decision() + " "
                            + (receivedNs - decided.atNs()) / MILLI + " ms before it was asked");
        }
    }

    /** Checks P5: an outcome that was forgotten before the request is not known. */
    private void checkStillKnown(Machine server, Answer.OutcomeOf said, long receivedNs) {
        if (said.outcome() != Outcome.FORGOTTEN
                && !decisions.isResolved(said.gtrid())
                && decisions.forgottenNs(said.gtrid().session()) < receivedNs) {
            violated.accept(
                    Rule.P5,
                    server + " says " + said.outcome() + " of " + TraceFormat.of(said.gtrid())
                            + ", which was forgotten before it was asked");
        }
    }

    private void renewed(Machine server, Object connection, long receivedNs, byte[] request, byte[] reply) {
        SessionId session = LedgerProtocol.decodeSession(request);
        if (LedgerProtocol.decodeAlive(reply)) {
            violatedIf(Rule.P9, leases.wrongAcknowledgement(server.name(), receivedNs, session));
            leases.heard(server.name(), connection, receivedNs, session);
        } else if (decisions.isAlive(session)) {
            violated.accept(Rule.P5, server + " says that " + session + " has ended, and the log does not");
        }
    }

    private void violatedIf(Rule rule, String wrong) {
        if (!wrong.isEmpty()) {
            violated.accept(rule, wrong);
        }
    }
}
