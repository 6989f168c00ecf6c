package io.nemcon.agent;

import io.nemcon.agent.Position.ServerQuestion;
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
     * Describes the problem that an operator must resolve before this branch can be rolled back, as its last {@link
     * #rollback} found it; empty if there is none. The agent retries in each round, and other branches do not wait for
     * this one.
     */
    default String stoppedBy(Listed branch) {
        return "";
    }

    /**
     * Like {@link #commit(Listed)}. If the commit would disturb the running application that owns the transaction, the
     * resource may leave the branch to that application for a while, and returns a message that says so.
     *
     * @param ownerAlive whether the process that prepared the branch is alive, as far as the coordinator knows
     */
    default String commit(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return commit(branch);
    }

    /** Like {@link #rollback(Listed)}, with {@code ownerAlive} as in {@link #commit(Listed, boolean)}. */
    default String rollback(Listed branch, boolean ownerAlive) throws ResourceUnreachableException {
        return rollback(branch);
    }

    /**
     * Returns the heuristic outcome (XA 3.3) that the resource reported in response to the last commit or rollback of
     * this branch; null if it reported none.
     */
    default @Nullable Heuristic endedByItself(Listed branch) {
        return null;
    }

    /**
     * Makes the resource forget a heuristically completed branch. Called once the coordinator has recorded the outcome.
     * The result means the same as that of {@link #commit(Listed)}.
     */
    default String forget(Listed branch) throws ResourceUnreachableException {
        return "";
    }

    /**
     * Checks a branch's commit marker to find out whether the branch committed. Called when the branch is no longer
     * listed as prepared.
     */
    Testimony ask(BranchId branch, Witness marker) throws ResourceUnreachableException;

    /**
     * Returns the decision records of the transactions for which this was the last resource. A resource overrides
     * either this method or the three simpler ones that follow, because the default implementations delegate to each
     * other.
     */
    default DecisionRecords decisions() {
        return new DecisionRecordsAdapter(this);
    }

    /**
     * Returns whether this resource committed the transaction as its last resource. The lookup is itself a write: after
     * it has returned false, the resource can no longer commit the transaction. Waits for a commit in progress, and
     * eventually terminates that commit's connection.
     */
    default boolean decidedToCommit(Gtrid gtrid) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        if (records instanceof DecisionRecordsAdapter) {
            throw new UnsupportedOperationException("resource " + name() + " does not support last resource commit");
        }
        DecisionRecords.Answer answer = records.ask(gtrid, true);
        if (answer instanceof DecisionRecords.Unknown unknown) {
            throw new ResourceUnreachableException(unknown.why(), new IllegalStateException(unknown.why()));
        }
        return answer instanceof DecisionRecords.Committed;
    }

    /**
     * Lists at most {@code max} decision records that are so old that their process must have died or lost track of
     * them. Each call continues where the previous one ended, and wraps around after the last record. Empty if this
     * resource is never a last resource.
     */
    default List<NotedDecision> oldDecisions(GroupId group, int max) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        return records instanceof DecisionRecordsAdapter ? List.of() : records.old(group, max);
    }

    /** Deletes the records of these transactions, which {@link #oldDecisions} listed. */
    default void removeDecisions(List<Gtrid> gtrids) throws ResourceUnreachableException {
        DecisionRecords records = decisions();
        if (!(records instanceof DecisionRecordsAdapter)) {
            records.remove(gtrids);
        }
    }

    /**
     * Returns whether the database may have been restored to an earlier state or replaced since the last call of {@link
     * #position} or {@link #place}. That usually requires a new connection, but a dump can also be loaded while
     * connections stay open. Does not query the database. Returns false if neither could be detected.
     */
    default boolean mayBeSetBack() {
        return false;
    }

    /**
     * Allocates a new transaction number. The database never issues the same number twice unless it is restored to an
     * earlier state. The numbers are of the same kind as those in its commit markers.
     */
    default long position() throws ResourceUnreachableException {
        throw new UnsupportedOperationException(
                "resource " + name() + " has no transaction numbers by which a restore could be detected");
    }

    /** Returns the server's incarnation, a number that increases with each start. See {@link Position#run}. */
    default long run() throws ResourceUnreachableException {
        return 0;
    }

    /**
     * Returns whether the database has transaction numbers, and so supports {@link #position}. Otherwise it may still
     * have an identity ({@link #place}).
     */
    default boolean isNumbered() {
        return true;
    }

    /**
     * Returns the probe to use for one restore check, if the resource detects lost commits by other means than {@link
     * #position}; otherwise null.
     */
    default @Nullable Position<ResourceUnreachableException> evidenceOfCommits() throws ResourceUnreachableException {
        return null;
    }

    /** Returns the identity of a database without transaction numbers; null if it has none. */
    default @Nullable NumberedPlace place() throws ResourceUnreachableException {
        return null;
    }

    /** Returns whether {@link #server} can identify a server. Sends nothing. */
    default boolean tellsServer() {
        return false;
    }

    /** Asks the server which one it is. See {@link ServerQuestion#ask}. */
    default String server() throws ResourceUnreachableException {
        return "";
    }

    /** Returns the identity of this database. See {@link Position#database}. */
    default String database() throws ResourceUnreachableException {
        return "";
    }

    /**
     * Returns whether it is impossible to verify that other processes use the same database under this resource name.
     * Every agent then runs an occasional recovery scan, because the active one may have the URL of another database.
     * This object is closed between two such scans, and has to open a new connection for the next call.
     */
    default boolean mayBeMistaken() {
        return false;
    }

    /**
     * Returns whether work may begin although the coordinator has recorded a different database under this name. See
     * {@link Position#goesOnAsStranger}.
     */
    default boolean goesOnAsStranger(String reason) {
        return false;
    }

    /** Whether this database replaced another one: see {@link Position#succeeds}. */
    default boolean succeeds(String previousIdentity) throws ResourceUnreachableException {
        return false;
    }

    /** Returns evidence that the database lacks a commit that the group knows of: see {@link Position#lostCommit}. */
    default String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        return "";
    }

    /** Whether this database is an older copy of another one: see {@link Position#isRestoredFrom}. */
    default boolean isRestoredFrom(String previousIdentity) throws ResourceUnreachableException {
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
     * Returns whether the resource has commit markers, which show the outcome of a branch that is no longer prepared;
     * false for plain XA.
     */
    boolean hasWitness();

    /**
     * Returns whether only a restore, or a failover with a loss, can make the resource list this branch again once it
     * is committed. That is not so if a crash can undo phase two, as in undo mode and in H2, or if the resource lists
     * heuristically completed branches, as an XA driver does.
     */
    default boolean commitsDurably(Listed branch) {
        return false;
    }

    /**
     * Lists at most {@code max} branches that committed long ago and whose commit markers are still stored. Each call
     * continues where the previous one ended, and wraps around after the last marker. Empty if this resource's markers
     * need no storage.
     */
    default List<WitnessedBranch> oldWitnesses(GroupId group, int max) throws ResourceUnreachableException {
        return List.of();
    }

    /**
     * Deletes commit markers that {@link #oldWitnesses} listed. From then on {@link #ask} returns UNKNOWN for such a
     * branch, never ROLLED_BACK.
     */
    default void removeWitnesses(GroupId group, List<BranchId> branches) throws ResourceUnreachableException {}

    /**
     * Spends at most a second on deleting obsolete bookkeeping data that can be removed without consulting the
     * coordinator. Called when the agent has nothing else to do.
     *
     * @return whether there is more to delete
     */
    default boolean tidy() throws ResourceUnreachableException {
        return false;
    }

    /**
     * Returns the redo log shipping that copies committed changes out of the resource before their branches count as
     * finished; null if there is none. The agent calls this once.
     */
    default @Nullable Shipping shipping() {
        return null;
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

    /** Returns the state of the recovery of branches that applications have prepared in other modes. */
    default OtherModes otherModes() {
        return OtherModes.NONE;
    }

    @Override
    void close();
}
