package io.nemcon.agent;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Heuristic;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The agent's access to a resource. One agent thread calls it at a time. It has a connection of its own, apart from the
 * application's pool, opens it when needed, and opens a new one after any error. Every call has a timeout.
 */
public interface RecoverableResource extends AutoCloseable {

    ResourceName name();

    /**
     * Lists all prepared branches, ours and foreign ones.
     *
     * @throws ResourceUnreachableException if the resource did not answer; asking again later may work
     */
    List<Listed> prepared() throws ResourceUnreachableException;

    /**
     * Counts the prepared transactions of the whole server. Called after a scan, every few seconds at most. Null if the
     * server has no limit: then the branches that {@link #prepared} listed are counted.
     */
    default @Nullable PreparedUse preparedUse() throws ResourceUnreachableException {
        return null;
    }

    /**
     * Returns the state of the resource's undo log. Called as often as {@link #preparedUse}. Null if it is not in undo
     * mode.
     */
    default @Nullable UndoUse undoUse() throws ResourceUnreachableException {
        return null;
    }

    /**
     * Commits a prepared branch, from another connection than the one that prepared it.
     *
     * @return empty if the resource acknowledged the commit; else its error message, which proves nothing either way
     */
    String commit(Listed branch) throws ResourceUnreachableException;

    /**
     * Rolls back a prepared branch, from another connection than the one that prepared it. Returns like {@link
     * #commit(Listed)}.
     */
    String rollback(Listed branch) throws ResourceUnreachableException;

    /**
     * Returns what a person has to settle before this branch can be rolled back, as its last {@link #rollback} found
     * it; empty if nothing. The agent tries again in each round, and other branches do not wait for this one.
     */
    default String stoppedBy(Listed branch) {
        return "";
    }

    /**
     * Like {@link #commit(Listed)}. A resource that would disturb a living owner may leave the branch to it for a
     * while, and says so in what it returns.
     *
     * @param ownerAlive whether the process that prepared the branch is alive, as far as the group knows
     */
    default String commit(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return commit(branch);
    }

    /** Like {@link #rollback(Listed)}, with {@code ownerAlive} as in {@link #commit(Listed, boolean)}. */
    default String rollback(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return rollback(branch);
    }

    /**
     * Returns how the resource had ended this branch on its own (heuristic completion, XA 3.3), as it answered to the
     * last commit or rollback of it; null if it reported nothing of the kind.
     */
    default @Nullable Heuristic endedByItself(Listed branch) {
        return null;
    }

    /**
     * Lets the resource forget a branch that it ended on its own. Called once the group has recorded that. Returns like
     * {@link #commit(Listed)}.
     */
    default String forget(Listed branch) throws ResourceUnreachableException {
        return "";
    }

    /**
     * Asks a branch's witness whether the branch committed. Called when the branch is no longer in the prepared list.
     */
    Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException;

    /**
     * Returns the records of the transactions that this resource decided. A resource overrides either this method, or
     * the three simpler ones that follow; the defaults of each side call the other.
     */
    default DecisionRecords decisions() {
        return new PlainDecisionRecords(this);
    }

    /**
     * Whether this resource decided the transaction by committing it. The question is itself a write: after the answer
     * "no" the resource can't commit the transaction any more. Waits for a commit in progress, and at last breaks the
     * connection that it runs on.
     */
    default boolean decidedToCommit(Gtrid gtrid) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        if (records instanceof PlainDecisionRecords) {
            throw new UnsupportedOperationException("resource " + name() + " does not support last resource commit");
        }
        DecisionRecords.Answer answer = records.ask(gtrid, true);
        if (answer instanceof DecisionRecords.Unknown unknown) {
            throw new ResourceUnreachableException(unknown.why(), new IllegalStateException(unknown.why()));
        }
        return answer instanceof DecisionRecords.Committed;
    }

    /**
     * Lists recorded decisions that are so old that a process must have died or lost them, {@code max} at most. Each
     * call goes on where the last one ended, and after the last record from the beginning. Empty if this resource
     * decides no transactions.
     */
    default List<NotedDecision> oldDecisions(GroupId group, int max) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        return records instanceof PlainDecisionRecords ? List.of() : records.old(group, max);
    }

    /** Deletes the records of these transactions, which {@link #oldDecisions} listed. */
    default void removeDecisions(List<Gtrid> gtrids) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        if (!(records instanceof PlainDecisionRecords)) {
            records.remove(gtrids);
        }
    }

    /**
     * Whether the database may have been set back, or be another one, since the last {@link #position} or {@link
     * #place}: that can't happen under a living connection. Does not ask the database. False if it has nothing that
     * would show it.
     */
    default boolean mayBeSetBack() {
        return false;
    }

    /**
     * Draws a new transaction number. The database never gives out the same one twice unless it is set back. Numbers
     * are of the same kind as those in its witnesses.
     */
    default long position() throws ResourceUnreachableException {
        throw new UnsupportedOperationException(
                "resource " + name() + " has no transaction numbers by which a restore could be detected");
    }

    /** Identifies the run of its server: see {@link Position#run}. */
    default long run() throws ResourceUnreachableException {
        return 0;
    }

    /** Whether it has transaction numbers, and so a {@link #position}; otherwise it may have a {@link #place}. */
    default boolean isNumbered() {
        return true;
    }

    /**
     * Returns what the group's knowledge is compared with, for one check, if the resource has other evidence of lost
     * commits than {@link #position}. Otherwise null.
     */
    default @Nullable Position<ResourceUnreachableException> evidenceOfCommits() throws ResourceUnreachableException {
        return null;
    }

    /** Identifies a database without transaction numbers; null if it has nothing to be identified by. */
    default @Nullable NumberedPlace place() throws ResourceUnreachableException {
        return null;
    }

    /** Identifies this database: see {@link Position#database}. */
    default String database() throws ResourceUnreachableException {
        return "";
    }

    /**
     * Whether nothing shows that this is the database that other processes have under its name. Then every agent looks
     * through it now and then, because the active one may have the URL of another database. Between two such looks this
     * object is closed, and has to open a new connection for the next call.
     */
    default boolean mayBeMistaken() {
        return false;
    }

    /** Called if the group knows another database by this name: see {@link Position#goesOnAsStranger}. */
    default boolean goesOnAsStranger(String why) {
        return false;
    }

    /** Whether this database replaced another one: see {@link Position#succeeds}. */
    default boolean succeeds(String before) throws ResourceUnreachableException {
        return false;
    }

    /** Whether this database is an older copy of another one: see {@link Position#isRestoredFrom}. */
    default boolean isRestoredFrom(String before) throws ResourceUnreachableException {
        return false;
    }

    /**
     * Explains why this agent can't finish branches although the resource answers, and what to do about it; empty if no
     * reason is known. Called after each round, so it asks the database only if a branch could not be finished.
     */
    default String hindrance() throws ResourceUnreachableException {
        return "";
    }

    /**
     * Whether a witness can tell what became of a branch that is no longer in the prepared list; false for plain XA.
     */
    boolean hasWitness();

    /**
     * Lists branches that committed long ago and whose witnesses still take up room, {@code max} at most. Each call
     * goes on where the last one ended, and after the last witness from the beginning. Empty if witnesses take up no
     * room here.
     */
    default List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return List.of();
    }

    /**
     * Deletes witnesses that {@link #oldWitnesses} listed. From then on {@link #ask} returns UNKNOWN for such a branch,
     * never ROLLED_BACK.
     */
    default void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {}

    /**
     * Deletes what is no longer needed and can go without asking the group, for a second at most. Called when there is
     * nothing else to do.
     *
     * @return whether there is more to delete
     */
    default boolean tidy() throws ResourceUnreachableException {
        return false;
    }

    /**
     * Returns what copies committed changes out of the resource, before they count as finished; null if nothing does.
     * Called once, by the agent.
     */
    default @Nullable Shipping shipping() {
        return null;
    }

    /**
     * Describes a sign that another ledger uses or has used this database; empty if there is none. Only the agents of
     * embedded ledgers call it, every few seconds, and the call may leave such a sign of this ledger.
     */
    default String signOfOtherLedger(GroupId own) throws ResourceUnreachableException {
        return "";
    }

    /**
     * Whether one of these branches, which are not prepared, has left a commit marker. Writes nothing. The answer false
     * proves nothing.
     */
    default boolean hasCommittedAny(List<BranchId> branches) throws ResourceUnreachableException {
        return false;
    }

    /** Returns the SQL with which an operator finishes a listed branch; empty if there is none. Sends nothing. */
    default String statementToFinish(Listed branch, Decision decision) {
        return "";
    }

    @Override
    void close();
}
