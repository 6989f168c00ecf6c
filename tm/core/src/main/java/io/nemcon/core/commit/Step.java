package io.nemcon.core.commit;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action that the commit protocol asks its caller to execute. Branches are identified by number. If a step lists
 * several, they may be called in parallel, and each result is passed back separately.
 */
public sealed interface Step {

    /**
     * Checks the branches that look read-only, and completes those that are. Each result goes to {@link
     * Answers#onReadOnlyCheckResult}.
     */
    record EndReadOnly(List<Integer> branches) implements Step {
        public EndReadOnly {
            branches = List.copyOf(branches);
        }
    }

    /**
     * Prepares branches. Each vote goes to {@link Answers#onPrepareResult}.
     *
     * @param deciderTag says whether the coordinator or a last resource will record the decision. Branches store it if
     *     they can, so that recovery knows where to look up the outcome
     */
    record Prepare(List<Integer> branches, DeciderTag deciderTag) implements Step {
        public Prepare {
            branches = List.copyOf(branches);
        }

        /** Creates the step for a transaction without a last resource. */
        public Prepare(List<Integer> branches) {
            this(branches, DeciderTag.GROUP);
        }
    }

    /** Commits the only branch without prepare. The result goes to {@link CommitProtocol#onOnePhaseResult}. */
    record CommitOnePhase(int number) implements Step {}

    /**
     * Registers locks and undo-mode branches with the coordinator, before any changes become visible. The request is
     * repeated until the coordinator responds. The result goes to {@link Answers#onAnnouncementAccepted} or {@link
     * Answers#onAnnouncementFailed}.
     */
    record Announce(LockCommand.Announce command) implements Step {}

    /**
     * Asks the coordinator to log the decision. The request is repeated until the coordinator responds. The result goes
     * to {@link CommitProtocol#onDecisionLogged} or {@link CommitProtocol#onDecisionRefused}.
     */
    record Decide(SessionCommand.Decide command) implements Step {}

    /**
     * Commits the last resource, which decides the transaction. The result goes to {@link
     * CommitProtocol#onLastResourceResult}.
     *
     * @param prepared the other branches with their commit markers, which are stored with the decision
     */
    record DecideThere(int number, List<DecidedBranch> prepared) implements Step {
        public DecideThere {
            prepared = List.copyOf(prepared);
        }
    }

    /**
     * Reports a last resource commit to the coordinator. The report may be delayed unless a branch is unfinished; if it
     * is lost, recovery agents find the outcome. The last resource's decision row may be deleted by this process only
     * if no branch is unfinished, and only after the coordinator has acknowledged the report.
     *
     * @param prepared all other branches that wrote, with their commit markers
     * @param unfinished the prepared branches that recovery agents have to finish
     */
    record CarriedOut(int lastResourceNumber, List<DecidedBranch> prepared, List<DecidedBranch> unfinished)
            implements Step {
        public CarriedOut {
            prepared = List.copyOf(prepared);
            unfinished = List.copyOf(unfinished);
        }
    }

    /**
     * Hands the transaction over to the recovery agents, because it is unknown whether the last resource committed. The
     * command is repeated until the coordinator responds, and all branches are released without commit or rollback.
     */
    record LeaveToTheAgents(SessionCommand.Decide command) implements Step {}

    /** Commits prepared branches. Each result goes to {@link Answers#onBranchCompleted}. */
    record Commit(List<Integer> branches) implements Step {
        public Commit {
            branches = List.copyOf(branches);
        }
    }

    /** Rolls back branches. Each result goes to {@link Answers#onBranchCompleted}. */
    record Rollback(List<Integer> branches) implements Step {
        public Rollback {
            branches = List.copyOf(branches);
        }
    }

    /**
     * Reports finished branches to the coordinator. The report may be delayed; if it is lost, recovery agents verify
     * the branches.
     */
    record ReportFinished(SessionCommand.Finished command) implements Step {}

    /** Returns the result of the commit or rollback to the application. Issued at most once for each transaction. */
    record Tell(Told result) implements Step {}

    /**
     * Receives the results of the steps that {@link CommitProtocol} and {@link JoinProtocol} have in common. Methods
     * return the next steps, or an empty list while other results are outstanding.
     */
    interface Answers {

        /**
         * Handles the coordinator's confirmation that it retains the transaction's locks for the registered branches.
         */
        List<Step> onAnnouncementAccepted();

        /** Handles the coordinator's refusal to retain the locks, or a missing response. No branch will be prepared. */
        List<Step> onAnnouncementFailed(Reason cause, String description);

        /**
         * Handles the result of a branch's read-only check. YES means that the branch wrote and is still open; NO or
         * null means that it has failed, without being prepared.
         */
        default List<Step> onReadOnlyCheckResult(int number, @Nullable Vote vote, String description) {
            throw new IllegalStateException("internal error: no read-only check of branch " + number + " was issued");
        }

        /** Handles a branch's vote. Null means that the branch did not respond, so it may be prepared now or later. */
        List<Step> onPrepareResult(int number, @Nullable Vote vote, Witness commitMarker, String description);

        /** Notes that the transaction has timed out. Ignored in a process that only joined the transaction. */
        default void onTimeout(String description) {}

        /**
         * Notes that a statement implicitly committed part of the branch's work, which a rollback cannot undo. Called
         * before the branch's result is passed in. Ignored in a process that only joined the transaction.
         *
         * @param description identifies the branch and the statement
         */
        default void onImplicitCommit(int number, String description) {}

        /**
         * Handles the result of a branch's phase two or rollback.
         *
         * @param description the branch and its resource's message, for an operator who may have to resolve it
         */
        List<Step> onBranchCompleted(int number, Ended result, String description);

        /** Handles the result of a branch's phase two or rollback that needs no description. */
        default List<Step> onBranchCompleted(int number, Ended result) {
            return onBranchCompleted(number, result, "");
        }
    }
}
