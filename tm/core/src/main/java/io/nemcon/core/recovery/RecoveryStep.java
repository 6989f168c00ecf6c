package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import java.util.List;

/** An action that recovery asks its caller for. The steps of one list are carried out in order. */
public sealed interface RecoveryStep {

    /**
     * Asks the group for the resource's unfinished branches. Answered with {@link RecoveryProtocol#unfinishedAnswered}.
     */
    record QueryUnfinished() implements RecoveryStep {}

    /** Lists the resource's prepared branches. Answered with {@link RecoveryProtocol#preparedListed}. */
    record ListPrepared() implements RecoveryStep {}

    /** Asks the group for outcomes. Answered with {@link RecoveryProtocol#outcomesAnswered}. */
    record QueryOutcomes(List<Gtrid> gtrids) implements RecoveryStep {
        public QueryOutcomes {
            gtrids = List.copyOf(gtrids);
        }
    }

    /**
     * Has the group ask databases which of these transactions they have committed. Answered with
     * {@link RecoveryProtocol#settled}.
     *
     * @param deciders for each transaction, who could have decided it
     */
    record Settle(List<Gtrid> gtrids, List<DeciderTag> deciders) implements RecoveryStep {
        public Settle {
            gtrids = List.copyOf(gtrids);
            deciders = List.copyOf(deciders);
        }
    }

    /**
     * Commits a prepared branch. Answered with {@link RecoveryProtocol#commanded}, or
     * {@link RecoveryProtocol#endedByItself}.
     *
     * @param ownerAlive whether the session that began the transaction is alive, and may still do it itself
     */
    record Commit(Listed prepared, boolean ownerAlive) implements RecoveryStep {
        public Commit(Listed prepared) {
            this(prepared, false);
        }
    }

    /** Rolls a branch back. Answered like {@link Commit}, or with {@link RecoveryProtocol#notUndone}. */
    record Rollback(Listed prepared, boolean ownerAlive) implements RecoveryStep {
        public Rollback(Listed prepared) {
            this(prepared, false);
        }
    }

    /** Asks the resource for the witness of a branch. Answered with {@link RecoveryProtocol#witnessAnswered}. */
    record AskWitness(BranchId branch, Witness witness) implements RecoveryStep {}

    /** Has the group ask the owners of these transactions. There is no answer to wait for. */
    record Inquire(List<Gtrid> gtrids) implements RecoveryStep {
        public Inquire {
            gtrids = List.copyOf(gtrids);
        }
    }

    /** Sends a request to the ledger. If it is lost, a later round sends it again. */
    record Report(SessionCommand command) implements RecoveryStep {}

    /**
     * Lets the resource forget a branch that it ended by itself. This comes after the reports of the round: if one of
     * them fails, this step is not reached. There is no answer to wait for.
     */
    record Forget(Listed ended) implements RecoveryStep {}

    /**
     * Ends the round.
     *
     * @param left number of this group's branches that need another round soon
     */
    record RoundEnded(int left) implements RecoveryStep {}
}
