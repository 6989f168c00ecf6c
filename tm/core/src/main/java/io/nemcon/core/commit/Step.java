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
 * An action that a commit asks its caller for. Branches are named by their numbers. Where a step names several, they
 * may be asked side by side, and each answer is handed back by itself.
 */
public sealed interface Step {

    /** Ends the branches that look read-only. Each answers with {@link CommitProtocol#readOnlyAnswered}. */
    record EndReadOnly(List<Integer> branches) implements Step {
        public EndReadOnly {
            branches = List.copyOf(branches);
        }
    }

    /**
     * Prepares branches. Each answers with {@link Answers#prepareAnswered}.
     *
     * @param decider who is going to decide the transaction, for the branches to record
     */
    record Prepare(List<Integer> branches, DeciderTag decider) implements Step {
        public Prepare {
            branches = List.copyOf(branches);
        }

        /** Creates one for a transaction that the group decides. */
        public Prepare(List<Integer> branches) {
            this(branches, DeciderTag.GROUP);
        }
    }

    /** Commits the only branch without prepare. Answered with {@link CommitProtocol#onePhaseEnded}. */
    record CommitOnePhase(int number) implements Step {}

    /**
     * Tells the group of branches whose work is seen before the decision; sent again until the ledger answers. Answered
     * with {@link Answers#announced} or {@link Answers#notAnnounced}.
     */
    record Announce(LockCommand.Announce command) implements Step {}

    /**
     * Has the group decide; sent again until the ledger answers. Answered with {@link CommitProtocol#decided} or
     * {@link CommitProtocol#decideRefused}.
     */
    record Decide(SessionCommand.Decide command) implements Step {}

    /**
     * Has the branch's own commit decide the transaction. Answered with {@link CommitProtocol#decidedThere}.
     *
     * @param prepared the other branches with their witnesses, which are stored with the decision
     */
    record DecideThere(int number, List<DecidedBranch> prepared) implements Step {
        public DecideThere {
            prepared = List.copyOf(prepared);
        }
    }

    /**
     * Reports a transaction that this branch's database has decided. Sent when convenient, at once if a branch is left;
     * agents find out if it is lost. The database's note of the decision may be removed only if no branch is left.
     *
     * @param prepared all other branches that wrote, with their witnesses
     * @param left those of them that agents have to finish
     */
    record CarriedOut(int decider, List<DecidedBranch> prepared, List<DecidedBranch> left) implements Step {
        public CarriedOut {
            prepared = List.copyOf(prepared);
            left = List.copyOf(left);
        }
    }

    /**
     * Leaves the transaction to the agents, for nobody knows what the decider did. The command is sent again until the
     * ledger answers, and all branches are released now, as they are.
     */
    record LeaveToTheAgents(SessionCommand.Decide command) implements Step {}

    /** Commits prepared branches. Each answers with {@link Answers#branchEnded}. */
    record Commit(List<Integer> branches) implements Step {
        public Commit {
            branches = List.copyOf(branches);
        }
    }

    /** Rolls branches back. Each answers with {@link Answers#branchEnded}. */
    record Rollback(List<Integer> branches) implements Step {
        public Rollback {
            branches = List.copyOf(branches);
        }
    }

    /** Reports finished branches. Sent when convenient; agents find out if it is lost. */
    record ReportFinished(SessionCommand.Finished command) implements Step {}

    /** Answers the application. At most one for each transaction. */
    record Tell(Told told) implements Step {}

    /**
     * Takes the answers to the steps that both sides of a transaction have, and returns the next steps: none while
     * other answers are awaited. {@link CommitProtocol} is the side where the transaction began, {@link JoinProtocol}
     * the one of a session that joined it.
     */
    interface Answers {

        /** Takes the group's answer that it keeps the locks for the announced branches. */
        List<Step> announced();

        /** Takes the group's refusal to keep the locks, or its silence: nothing is prepared. */
        List<Step> notAnnounced(Reason cause, String description);

        /** Takes a branch's vote. Null stands for no answer: the branch may be prepared, now or later. */
        List<Step> prepareAnswered(int number, @Nullable Vote vote, Witness witness, String description);

        /** Says that the deadline has passed. Only the side that answers the application takes note. */
        default void timeUp(String description) {}

        /**
         * Notes that a statement had committed a part of the branch's work by itself, which no rollback undoes. Called
         * before the answer to the step that ended the branch. Only the side that answers the application takes note.
         *
         * @param description which branch and which statement
         */
        default void partCommitted(int number, String description) {}

        /**
         * Takes the end of a branch in phase two, or of its rollback.
         *
         * @param description the branch and its resource's message, for a person who has to settle it
         */
        List<Step> branchEnded(int number, Ended ended, String description);

        /** Takes the end of a branch about which there is nothing more to say. */
        default List<Step> branchEnded(int number, Ended ended) {
            return branchEnded(number, ended, "");
        }
    }
}
