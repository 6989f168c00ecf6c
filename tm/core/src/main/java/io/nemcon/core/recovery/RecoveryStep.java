package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import java.util.List;

/** An action that the recovery protocol asks its caller to execute. The steps of one list are executed in order. */
public sealed interface RecoveryStep {

    /**
     * Asks the coordinator for the resource's decided but unfinished branches. The result goes to {@link
     * RecoveryProtocol#onUnfinishedBranches}.
     */
    record QueryUnfinished() implements RecoveryStep {}

    /** Lists the resource's prepared branches. The result goes to {@link RecoveryProtocol#onPreparedBranches}. */
    record ListPrepared() implements RecoveryStep {}

    /**
     * Asks the coordinator for the outcomes of transactions. The result goes to {@link RecoveryProtocol#onOutcomes}.
     */
    record QueryOutcomes(List<Gtrid> gtrids) implements RecoveryStep {
        public QueryOutcomes {
            gtrids = List.copyOf(gtrids);
        }
    }

    /**
     * Resolves in-doubt transactions: the coordinator has the recovery agents of their last resources look up whether
     * they committed. The result goes to {@link RecoveryProtocol#onLastResourceOutcomes}.
     *
     * @param lastResources for each transaction, the last resource that could have committed it
     */
    record Settle(List<Gtrid> gtrids, List<DeciderTag> lastResources) implements RecoveryStep {
        public Settle {
            gtrids = List.copyOf(gtrids);
            lastResources = List.copyOf(lastResources);
        }
    }

    /**
     * Asks the coordinator which branches of committed transactions are unfinished. The result goes to {@link
     * RecoveryProtocol#onUnfinishedOfTransactions}.
     */
    record QueryTransactions(List<Gtrid> gtrids) implements RecoveryStep {
        public QueryTransactions {
            gtrids = List.copyOf(gtrids);
        }
    }

    /**
     * Says that a broker's branch no longer waits, so that its messages may overtake their rows. There is no response.
     *
     * @param databases those that have not committed; empty if the coordinator does not know the transaction's branches
     */
    record WaitExpired(Listed branch, List<ResourceName> databases) implements RecoveryStep {
        public WaitExpired {
            databases = List.copyOf(databases);
        }
    }

    /**
     * Commits a prepared branch. The result goes to {@link RecoveryProtocol#onCommandCompleted} or {@link
     * RecoveryProtocol#onHeuristicOutcome}.
     *
     * @param ownerAlive whether the session that began the transaction is alive, and may still commit the branch itself
     */
    record Commit(Listed prepared, boolean ownerAlive) implements RecoveryStep {
        public Commit(Listed prepared) {
            this(prepared, false);
        }
    }

    /**
     * Rolls back a branch. The result is handled like that of {@link Commit}, or goes to {@link
     * RecoveryProtocol#onUndoBlocked}.
     */
    record Rollback(Listed prepared, boolean ownerAlive) implements RecoveryStep {
        public Rollback(Listed prepared) {
            this(prepared, false);
        }
    }

    /**
     * Checks a branch's commit marker in the resource. The result goes to {@link
     * RecoveryProtocol#onCommitMarkerStatus}.
     */
    record AskWitness(BranchId branch, Witness commitMarker) implements RecoveryStep {}

    /**
     * Has the coordinator ask the applications that began these transactions whether they still know them. There is no
     * response to wait for.
     */
    record Inquire(List<Gtrid> gtrids) implements RecoveryStep {
        public Inquire {
            gtrids = List.copyOf(gtrids);
        }
    }

    /** Sends a report to the coordinator. If it is lost, a later round sends it again. */
    record Report(SessionCommand command) implements RecoveryStep {}

    /**
     * Lets the resource forget a heuristically completed branch (xa_forget). It follows the round's reports, so it is
     * skipped if one of them fails. There is no response to wait for.
     */
    record Forget(Listed branch) implements RecoveryStep {}

    /**
     * Ends the recovery round.
     *
     * @param remainingBranches the number of this coordinator group's branches that need another round soon
     */
    record RoundEnded(int remainingBranches) implements RecoveryStep {}
}
