package io.nemcon.simulation.planted;

import io.nemcon.core.commit.CommitProtocol;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Step;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner.Typing;
import org.jspecify.annotations.Nullable;

/**
 * Planted bugs in the application that owns a transaction: in its commit protocol, its session and its JTA objects. The
 * woven advice calls the public static methods.
 */
public final class ClientBugs {

    private static final String COMMIT_PROTOCOL_CLASS = "io.nemcon.core.commit.CommitProtocol";
    private static final String SESSION_PACKAGE = "io.nemcon.client.session.";
    private static final String CLIENT_PACKAGE = "io.nemcon.client.";

    private ClientBugs() {}

    static List<WeavePoint> weavePoints() {
        return List.of(
                new WeavePoint(COMMIT_PROTOCOL_CLASS, "onDecisionTimeout", 0, GuessOutcomeOnTimeoutAdvice.class),
                new WeavePoint(COMMIT_PROTOCOL_CLASS, "onPrepareResult", 4, MishandlePrepareResponseAdvice.class),
                new WeavePoint(COMMIT_PROTOCOL_CLASS, "requestDecision", 1, ListOnlyFirstBranchAdvice.class),
                new WeavePoint("io.nemcon.core.commit.BranchState", "toDecidedBranch", 0, DropCommitMarkerAdvice.class),
                new WeavePoint(COMMIT_PROTOCOL_CLASS, "onOnePhaseResult", 2, GuessOnePhaseResultAdvice.class),
                new WeavePoint(COMMIT_PROTOCOL_CLASS, "isAwaitingResponse", 0, SkipRemainingVotesAdvice.class),
                new WeavePoint(SESSION_PACKAGE + "DecideUntilKnown", "retry", 1, AbortInsteadOfRetryAdvice.class),
                new WeavePoint(SESSION_PACKAGE + "NumberWindow", "close", 1, ReuseTransactionNumbersAdvice.class),
                new WeavePoint(SESSION_PACKAGE + "NumberWindow", "lowest", 0, AdvanceWatermarkTooFarAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "transaction.Lifecycle",
                        "markRollbackOnly",
                        1,
                        MarkRollbackDuringCommitAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "transaction.Lifecycle",
                        "claimRollbackIfMarked",
                        0,
                        RollBackDuringCommitAdvice.class),
                new WeavePoint(
                        CLIENT_PACKAGE + "commit.BranchCalls", "callBranches", 3, ReverseBranchResponsesAdvice.class),
                new WeavePoint(
                        "io.nemcon.simulation.machine.SimHost", "randomLong", 0, ConstantRandomNumberAdvice.class));
    }

    /**
     * Returns the steps that the active bug takes when the wait for the decision times out, or null to handle the
     * timeout correctly.
     */
    public static @Nullable List<Step> maybeGuessOutcomeOnTimeout(CommitProtocol protocol) {
        if (protocol.phase() != CommitProtocol.Phase.DECIDING) {
            return null;
        }
        if (PlantedBug.ROLLS_BACK_ON_DECISION_TIMEOUT.isActive()) {
            return protocol.onDecisionLogged(Outcome.ABORTED, Reason.TIMEOUT);
        }
        if (PlantedBug.COMMITS_ON_DECISION_TIMEOUT.isActive()) {
            return protocol.onDecisionLogged(Outcome.COMMITTED, Reason.NONE);
        }
        return PlantedBug.REPORTS_ROLLBACK_ON_DECISION_TIMEOUT.isActive()
                ? List.of(new Step.Tell(new Told(Told.Kind.ROLLED_BACK, Reason.TIMEOUT, "planted")))
                : null;
    }

    public static @Nullable Vote mutateVote(@Nullable Vote original) {
        if (PlantedBug.REFUSED_PREPARE_IGNORED.isActive() && original == Vote.NO) {
            return Vote.READ_ONLY;
        }
        return PlantedBug.UNANSWERED_PREPARE_COUNTS_AS_YES.isActive() && original == null ? Vote.YES : original;
    }

    public static List<Step> maybeCommitWithoutLoggingDecision(CommitProtocol protocol, List<Step> steps) {
        boolean requestsCommit = steps.size() == 1
                && steps.get(0) instanceof Step.Decide decide
                && decide.command().decision() == Decision.COMMIT;
        return requestsCommit && PlantedBug.COMMITS_BEFORE_DECISION_IS_LOGGED.isActive()
                ? protocol.onDecisionLogged(Outcome.COMMITTED, Reason.NONE)
                : steps;
    }

    public static List<Step> maybeListOnlyFirstBranch(List<Step> steps) {
        if (PlantedBug.DECISION_LISTS_ONLY_FIRST_BRANCH.isActive() && steps.get(0) instanceof Step.Decide decide) {
            SessionCommand.Decide command = decide.command();
            return List.of(new Step.Decide(new SessionCommand.Decide(
                    command.gtrid(),
                    command.decision(),
                    command.reason(),
                    command.branches().subList(0, 1))));
        }
        return steps;
    }

    public static DecidedBranch maybeDropCommitMarker(DecidedBranch branch) {
        return PlantedBug.DECISION_OMITS_COMMIT_MARKERS.isActive()
                ? new DecidedBranch(branch.resource(), branch.number(), Witness.NONE)
                : branch;
    }

    public static Ended mutateOnePhaseResult(Ended original) {
        if (original == Ended.UNSETTLED && PlantedBug.IN_DOUBT_ONE_PHASE_REPORTED_AS_COMMITTED.isActive()) {
            return Ended.COMMITTED;
        }
        return original == Ended.UNSETTLED && PlantedBug.IN_DOUBT_ONE_PHASE_REPORTED_AS_ROLLED_BACK.isActive()
                ? Ended.ROLLED_BACK
                : original;
    }

    public static boolean maybeAbortInsteadOfRetry(CompletableFuture<Result> outcome) {
        return PlantedBug.LOST_DECISION_REPLY_TREATED_AS_ABORT.isActive()
                && outcome.complete(new Result.Decided(Outcome.ABORTED, Reason.NONE));
    }

    public static List<Object> maybeReverseResponses(List<Object> responses) {
        if (!PlantedBug.PARALLEL_BRANCH_RESPONSES_SWAPPED.isActive()) {
            return responses;
        }
        List<Object> swapped = new ArrayList<>(responses);
        Collections.reverse(swapped);
        return swapped;
    }

    static final class GuessOutcomeOnTimeoutAdvice {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static @Nullable List<Step> enter(@Advice.This CommitProtocol protocol) {
            return ClientBugs.maybeGuessOutcomeOnTimeout(protocol);
        }

        @Advice.OnMethodExit
        static void exit(
                @Advice.Enter @Nullable List<Step> replacement, @Advice.Return(readOnly = false) List<Step> steps) {
            if (replacement != null) {
                steps = replacement;
            }
        }
    }

    static final class MishandlePrepareResponseAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) @Nullable Vote vote) {
            vote = ClientBugs.mutateVote(vote);
        }

        @Advice.OnMethodExit
        static void exit(@Advice.This CommitProtocol protocol, @Advice.Return(readOnly = false) List<Step> steps) {
            steps = ClientBugs.maybeCommitWithoutLoggingDecision(protocol, steps);
        }
    }

    static final class ListOnlyFirstBranchAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<Step> steps) {
            steps = ClientBugs.maybeListOnlyFirstBranch(steps);
        }
    }

    static final class DropCommitMarkerAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) DecidedBranch branch) {
            branch = ClientBugs.maybeDropCommitMarker(branch);
        }
    }

    static final class GuessOnePhaseResultAdvice {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Ended result) {
            result = ClientBugs.mutateOnePhaseResult(result);
        }
    }

    static final class SkipRemainingVotesAdvice {
        @Advice.OnMethodExit
        static void exit(
                @Advice.This CommitProtocol protocol, @Advice.Return(readOnly = false) boolean awaitingResponse) {
            awaitingResponse &= !(PlantedBug.DECIDES_AFTER_FIRST_VOTE.isActive()
                    && protocol.phase() == CommitProtocol.Phase.PREPARING);
        }
    }

    static final class AbortInsteadOfRetryAdvice {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("outcome") CompletableFuture<Result> outcome) {
            return ClientBugs.maybeAbortInsteadOfRetry(outcome);
        }
    }

    static final class ReuseTransactionNumbersAdvice {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("size") int size, @Advice.FieldValue(value = "next", readOnly = false) long next) {
            if (PlantedBug.TRANSACTION_NUMBERS_REUSED.isActive() && size == 0) {
                next = 1;
            }
        }
    }

    static final class AdvanceWatermarkTooFarAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("next") long next, @Advice.Return(readOnly = false) long lowest) {
            if (PlantedBug.WATERMARK_SKIPS_OPEN_TRANSACTIONS.isActive()) {
                lowest = next;
            }
        }
    }

    static final class MarkRollbackDuringCommitAdvice {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.Argument(value = 0, typing = Typing.DYNAMIC) Object newCause,
                @Advice.FieldValue(value = "rollbackCause", readOnly = false, typing = Typing.DYNAMIC) @Nullable
                        Object cause) {
            if (!PlantedBug.TIMEOUT_ROLLS_BACK_DURING_COMMIT.isActive()) {
                return false;
            }
            if (cause == null) {
                cause = newCause;
            }
            return true;
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Enter boolean bugActive, @Advice.Return(readOnly = false) boolean marked) {
            marked |= bugActive;
        }
    }

    static final class RollBackDuringCommitAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean claimed) {
            claimed |= PlantedBug.TIMEOUT_ROLLS_BACK_DURING_COMMIT.isActive();
        }
    }

    static final class ReverseBranchResponsesAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<Object> responses) {
            responses = ClientBugs.maybeReverseResponses(responses);
        }
    }

    static final class ConstantRandomNumberAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long random) {
            if (PlantedBug.SESSION_KEYS_COLLIDE.isActive()) {
                random = 4;
            }
        }
    }
}
