package io.nemcon.simulation.planted;

import io.nemcon.core.calls.AdmittedCalls;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.commit.JoinProtocol;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import java.util.List;
import net.bytebuddy.asm.Advice;
import org.jspecify.annotations.Nullable;

/**
 * Planted bugs in transactions that other services join: in the ledger, in the leader that collects the votes, in the
 * joined service and in the caller. The woven advice calls the public static methods.
 */
public final class JoinBugs {

    private static final String LEDGER_PACKAGE = "io.nemcon.core.ledger.";
    private static final String JOINED_VOTES_CLASS = "io.nemcon.core.commit.JoinedVotes";
    private static final String ADMITTED_CALLS_CLASS = "io.nemcon.core.calls.AdmittedCalls";
    private static final String CLIENT_PACKAGE = "io.nemcon.client.";

    /** The joined sessions that are listed in the DECIDE request now being applied, or null outside such a request. */
    private static @Nullable List<SessionId> sessionsInCurrentDecision;

    private static boolean applyingJoin;

    private JoinBugs() {}

    static List<WeavePoint> weavePoints() {
        return List.of(
                new WeavePoint(LEDGER_PACKAGE + "RequestRunner", "decide", 1, TrackCurrentDecisionAdvice.class),
                new WeavePoint(LEDGER_PACKAGE + "LedgerCallFacts", "refusalOfJoin", 3, TrackJoinRequestAdvice.class),
                new WeavePoint(LEDGER_PACKAGE + "Ledger", "outcome", 1, AllowJoinAfterDecisionAdvice.class),
                new WeavePoint(LEDGER_PACKAGE + "Joins", "of", 1, HideLateJoinsAdvice.class),
                new WeavePoint(ADMITTED_CALLS_CLASS, "placeFor", 2, ReuseBranchNumbersAdvice.class),
                new WeavePoint(ADMITTED_CALLS_CLASS, "knowledgeOf", 1, SkipReportsAdvice.class),
                new WeavePoint(ADMITTED_CALLS_CLASS, "addReported", 2, DropReportedCallsAdvice.class),
                new WeavePoint(JOINED_VOTES_CLASS, "haveSameId", 1, AllowSameBranchIdsAdvice.class),
                new WeavePoint(JOINED_VOTES_CLASS, "setJoinedSessions", 1, KeepEarlierJoinsAdvice.class),
                new WeavePoint("io.nemcon.node.PhaseTwoWaits", "isOver", 2, SkipPhaseTwoWaitAdvice.class),
                new WeavePoint(JOINED_VOTES_CLASS, "sessionsWithoutVote", 0, SkipLastVoterAdvice.class),
                new WeavePoint(JOINED_VOTES_CLASS, "firstNoVote", 0, IgnoreRefusedPrepareAdvice.class),
                new WeavePoint(JOINED_VOTES_CLASS, "preparedBranches", 0, OmitJoinedBranchesAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "joined.JoinedCommitDriver",
                        "onVoteRequested",
                        0,
                        PrepareDespiteRunningCallsAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "joined.JoinedCommitDriver",
                        "onTimeout",
                        0,
                        AbortPreparedOnTimeoutAdvice.class),
                new WeavePoint(CLIENT_PACKAGE + "joined.JoinedTransactions", "sendVote", 1, MutateVoteAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "transaction.ServiceCalls", "isPropagated", 0, HidePropagationAdvice.class),
                new WeavePoint(
                        "io.nemcon.client.session.DecideUntilKnown", "onResult", 1, TreatPendingAsAbortedAdvice.class));
    }

    public static void setCurrentDecision(SessionCommand.@Nullable Decide command) {
        sessionsInCurrentDecision = command == null ? null : command.joins();
    }

    public static void setApplyingJoin(boolean value) {
        applyingJoin = value;
    }

    public static List<SessionId> mutateJoinedSessions(List<SessionId> original) {
        List<SessionId> listed = sessionsInCurrentDecision;
        return PlantedBug.COMMIT_IGNORES_SERVICES_THAT_JOINED_LATE.isActive() && listed != null ? listed : original;
    }

    public static Outcome mutateOutcome(Outcome original) {
        return PlantedBug.JOIN_ACCEPTED_AFTER_DECISION.isActive() && applyingJoin && original != Outcome.FORGOTTEN
                ? Outcome.PENDING
                : original;
    }

    /**
     * If the bug is active and several sessions have joined, removes the last one from the sessions whose votes are
     * awaited.
     */
    public static List<SessionId> mutateMissingVoters(List<SessionId> joins, List<SessionId> original) {
        if (!PlantedBug.LAST_JOINED_SERVICE_NOT_ASKED_TO_PREPARE.isActive() || joins.size() < 2) {
            return original;
        }
        SessionId last = joins.get(joins.size() - 1);
        return original.stream().filter(session -> !session.equals(last)).toList();
    }

    public static CallRequest.Admitted mutateReport(CallRequest.Admitted original) {
        return PlantedBug.NEW_LEADER_FORGETS_ADMITTED_CALLS.isActive()
                ? new CallRequest.Admitted(
                        original.gtrid(),
                        original.key(),
                        original.place(),
                        original.exclusiveSince(),
                        original.releasedThrough(),
                        List.of())
                : original;
    }

    public static JoinedVote mutateVote(JoinedVote original) {
        boolean unknown = original.vote() == Vote.NO && original.why().equals("this process has no work in it");
        return PlantedBug.SERVICE_VOTES_READ_ONLY_ON_UNKNOWN_TRANSACTION.isActive() && unknown
                ? new JoinedVote(original.session(), original.gtrid(), Vote.READ_ONLY, List.of(), "")
                : original;
    }

    public static Result mutateDecideResult(Result original) {
        boolean undecided = original instanceof Result.Decided decided && decided.outcome() == Outcome.PENDING;
        return PlantedBug.PENDING_OUTCOME_TREATED_AS_ABORT.isActive() && undecided
                ? new Result.Decided(Outcome.ABORTED, Reason.NONE)
                : original;
    }

    static final class TrackCurrentDecisionAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) SessionCommand.Decide command) {
            JoinBugs.setCurrentDecision(command);
        }

        @Advice.OnMethodExit(onThrowable = Throwable.class)
        static void exit() {
            JoinBugs.setCurrentDecision(null);
        }
    }

    static final class TrackJoinRequestAdvice {
        @Advice.OnMethodEnter
        static void enter() {
            JoinBugs.setApplyingJoin(true);
        }

        @Advice.OnMethodExit(onThrowable = Throwable.class)
        static void exit() {
            JoinBugs.setApplyingJoin(false);
        }
    }

    static final class AllowJoinAfterDecisionAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Outcome outcome) {
            outcome = JoinBugs.mutateOutcome(outcome);
        }
    }

    static final class HideLateJoinsAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<SessionId> joins) {
            joins = JoinBugs.mutateJoinedSessions(joins);
        }
    }

    static final class ReuseBranchNumbersAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int joinIndex) {
            if (PlantedBug.JOINED_SERVICES_SHARE_BRANCH_NUMBERS.isActive()) {
                joinIndex = Math.min(joinIndex, 1);
            }
        }
    }

    static final class AllowSameBranchIdsAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean same) {
            same &= !PlantedBug.JOINED_SERVICES_SHARE_BRANCH_NUMBERS.isActive();
        }
    }

    static final class KeepEarlierJoinsAdvice {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return PlantedBug.COMMIT_IGNORES_SERVICES_THAT_JOINED_LATE.isActive();
        }
    }

    static final class SkipReportsAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) AdmittedCalls.Knowledge knowledge) {
            if (PlantedBug.NEW_LEADER_DOES_NOT_WAIT_FOR_SERVICES.isActive()) {
                knowledge = AdmittedCalls.Knowledge.COMPLETE;
            }
        }
    }

    static final class DropReportedCallsAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) CallRequest.Admitted admitted) {
            admitted = JoinBugs.mutateReport(admitted);
        }
    }

    static final class SkipPhaseTwoWaitAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean finished) {
            finished |= PlantedBug.COMMIT_DOES_NOT_WAIT_FOR_SERVICES.isActive();
        }
    }

    static final class SkipLastVoterAdvice {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("joinedSessions") List<SessionId> joins,
                @Advice.Return(readOnly = false) List<SessionId> missing) {
            missing = JoinBugs.mutateMissingVoters(joins, missing);
        }
    }

    static final class IgnoreRefusedPrepareAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) @Nullable JoinedVote refusal) {
            if (PlantedBug.REFUSED_PREPARE_OF_JOINED_SERVICE_IGNORED.isActive()) {
                refusal = null;
            }
        }
    }

    static final class OmitJoinedBranchesAdvice {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("ownerCommitRequest") SessionCommand.Decide callerRequest,
                @Advice.Return(readOnly = false) List<DecidedBranch> branches) {
            if (PlantedBug.DECISION_OMITS_BRANCHES_OF_JOINED_SERVICES.isActive()) {
                branches = callerRequest.branches();
            }
        }
    }

    static final class PrepareDespiteRunningCallsAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "activeThreadCount", readOnly = false) int scopes) {
            if (PlantedBug.SERVICE_PREPARES_WHILE_CALLS_ARE_RUNNING.isActive()) {
                scopes = 0;
            }
        }
    }

    static final class AbortPreparedOnTimeoutAdvice {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.FieldValue("protocol") JoinProtocol protocol,
                @Advice.FieldValue(value = "outcome", readOnly = false) @Nullable Outcome outcome) {
            if (PlantedBug.PREPARED_SERVICE_ROLLS_BACK_ON_TIMEOUT.isActive()
                    && outcome == null
                    && protocol.phase() == JoinProtocol.Phase.VOTED) {
                outcome = Outcome.ABORTED;
            }
        }
    }

    static final class MutateVoteAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) JoinedVote vote) {
            vote = JoinBugs.mutateVote(vote);
        }
    }

    static final class HidePropagationAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean propagated) {
            propagated &= !PlantedBug.CALLER_COMMITS_WITHOUT_JOINED_SERVICES.isActive();
        }
    }

    static final class TreatPendingAsAbortedAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Result result) {
            result = JoinBugs.mutateDecideResult(result);
        }
    }
}
