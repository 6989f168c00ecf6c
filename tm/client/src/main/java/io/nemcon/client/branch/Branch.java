package io.nemcon.client.branch;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The part of one transaction in one resource. Resource adapters implement it. The transaction calls it from one thread
 * at a time, but not always the same one; {@link #cancel} may be called from any thread at any time.
 *
 * <p>Methods block. They do not throw for database failures: the return value says what is known. After an ambiguous
 * response, an implementation must check the database's prepared branches and then the commit marker before it returns
 * a definite result.
 *
 * <p>The order of calls is: the application's work; one of {@code endReadOnly}, {@code commitOnePhase}, {@code prepare}
 * and {@code rollback}; after a YES vote {@code commit} or {@code rollback}; and finally {@code release}, exactly once.
 * Only the calls listed at {@link #commitsLater} come after that.
 */
public interface Branch {

    /**
     * Whether the branch can be prepared. If not, it must be the transaction's only branch, or its {@linkplain
     * #canDecide last resource}.
     */
    boolean twoPhase();

    /** Whether only reads were seen so far, so that {@link #endReadOnly} is worth its round trip. */
    boolean looksReadOnly();

    /** Whether the branch may have written. Unlike {@link #looksReadOnly}, it may ask the database. */
    default boolean hasWritten() {
        return !looksReadOnly();
    }

    /**
     * Whether the branch may read from a snapshot (REPEATABLE READ or above), and so miss later commits. A distributed
     * lock taken now would not protect its reads. Returns false if this is unknown.
     */
    default boolean hasSnapshot() {
        return false;
    }

    /**
     * Whether other transactions see the branch's changes as soon as it is prepared, as in undo mode. After a rollback,
     * the transaction's distributed locks are then held until the changes are undone.
     */
    default boolean visibleOncePrepared() {
        return false;
    }

    /**
     * Whether the branch's next call can be pipelined with those of other branches on one thread, because its
     * connection notifies {@link io.nemcon.client.internal.Overlap} before it waits. Otherwise parallel calls need a
     * thread each.
     */
    default boolean overlaps() {
        return false;
    }

    /**
     * Completes the branch if it wrote nothing.
     *
     * @return READ_ONLY if the branch wrote nothing and is finished; YES if it wrote and is still open; NO if it has
     *     failed
     */
    PrepareAnswer endReadOnly();

    /**
     * Completes the branch before its transaction ends, if it provably holds no write, lock, snapshot or session state.
     * After true, only {@link #release} or {@link #rollback} follows, and the branch's handles have to continue on its
     * {@linkplain Enlister.BranchContext#successorOf successor}. After false, the branch is as it was, unless it has
     * failed.
     */
    default boolean endIfIdle() {
        return false;
    }

    /** Prepares the branch (XA 3.3, xa_prepare). A NO vote means that the branch has verifiably been rolled back. */
    PrepareAnswer prepare();

    /**
     * Like {@link #prepare()}, but also stores the transaction's last resource with the branch, if that is {@linkplain
     * #recordsDecider supported}.
     */
    default PrepareAnswer prepare(DeciderTag decider) {
        return prepare();
    }

    /**
     * Whether {@link #prepare(DeciderTag)} stores the transaction's last resource. If not, recovery of the branch has
     * to wait for every database that the process uses as a last resource. Must not query the database.
     */
    default boolean recordsDecider() {
        return false;
    }

    /**
     * Whether a failover to a standby may lose the database's latest commits. The coordinator must then learn of each
     * commit at once, to refuse new work after a loss, so no other database is used as the last resource. Must not
     * query the database.
     */
    default boolean mayFailOverWithLoss() {
        return false;
    }

    /** Commits the branch without prepare (XA 3.3, xa_commit with TMONEPHASE). */
    OnePhaseEnd commitOnePhase();

    /** Commits the prepared branch. */
    BranchEnd commit();

    /**
     * Whether phase two can be asynchronous, so that the application continues before the branch is committed. This
     * requires that the commit does not need the branch's connection. Called once the transaction is decided; must not
     * block. If it returns true, either {@link #commitLater} or {@link #commit} always follows. The last resource, if
     * any, then gets {@link #decisionWitness} and {@link #decisionCarriedOut} after its {@link #release}.
     */
    default boolean commitsLater() {
        return false;
    }

    /**
     * Commits the prepared branch asynchronously. Called instead of {@link #commit}, once, after {@link #release}, and
     * only if {@link #commitsLater} returned true.
     *
     * @param callback receives the result once, on any thread, and does not block
     */
    default void commitLater(Consumer<BranchEnd> callback) {
        throw new UnsupportedOperationException(describe() + " does not support asynchronous commit");
    }

    /**
     * Whether the branch can be the last resource, whose local commit decides the transaction; see {@link #decide}.
     * Called when a commit begins; must not query the database.
     */
    default boolean canDecide() {
        return false;
    }

    /**
     * Returns advice, for an error message, on how a branch that cannot be prepared could share a transaction with
     * other branches; empty if there is none. Must not query the database.
     */
    default Optional<String> multiResourceAdvice() {
        return Optional.empty();
    }

    /**
     * Sets the database up as a last resource for this session, so that its recovery agent can determine the outcome of
     * each transaction. Called before each last resource commit, and before the database is registered with the
     * coordinator. May query the database, but should seldom do so.
     *
     * @return why the database cannot be the last resource, and how to change that; empty if it can
     */
    default Optional<String> lastResourceRefusal() {
        return Optional.empty();
    }

    /**
     * Returns the relative cost of preparing this branch. The most expensive candidate becomes the last resource, which
     * saves its prepare; among equals the first is chosen. Must not query the database.
     */
    default int costOfPrepare() {
        return 0;
    }

    /**
     * Commits the branch as the last resource. Its work and the row that records the commit decision are committed
     * atomically, in one message. All other branches are already prepared.
     *
     * @return ROLLED_BACK only if the commit can no longer take effect; UNKNOWN if the database cannot be reached
     */
    default OnePhaseEnd decide() {
        throw new UnsupportedOperationException(describe() + " can't be the last resource of its transaction");
    }

    /**
     * Like {@link #decide()}, but also stores the other branches with the decision. After a crash, recovery agents use
     * their commit markers to verify that each was committed.
     */
    default OnePhaseEnd decide(List<DecidedBranch> prepared) {
        return decide();
    }

    /**
     * Returns the commit marker of a successful {@link #decide}: the id of the local transaction, which reveals whether
     * the database is later restored to an earlier state. NONE if there is no such id.
     */
    default Witness decisionWitness() {
        return Witness.NONE;
    }

    /**
     * Whether the response to {@link #decide} was lost, so that the result had to be looked up in the database. If so,
     * the coordinator is also asked before anything is rolled back: while this process was paused, recovery agents may
     * have finished the transaction and deleted its decision row.
     */
    default boolean decisionLookedUp() {
        return false;
    }

    /**
     * Returns the minimum time in milliseconds before another process deletes the decision row of {@link #decide}.
     * Within that time, a missing row proves a rollback.
     */
    default long decisionKeptMs() {
        return 30_000;
    }

    /**
     * Notifies the last resource that its decision row may be deleted, because all prepared branches are committed and
     * the coordinator knows that. Called on any thread, usually after {@link #release}; must neither block nor use the
     * connection.
     */
    default void decisionCarriedOut() {}

    /** Rolls back the branch, prepared or not. */
    BranchEnd rollback();

    /**
     * Describes a statement that implicitly committed part of the branch's work, such as "CREATE INDEX committed what
     * was done before it"; empty if there was none. A rollback cannot undo that part, so it is reported to the
     * application and to an operator. Called after a failed vote or a rollback; must not query the database.
     */
    default String partCommitted() {
        return "";
    }

    /** Stops a running statement, so that a rollback can follow. Must not block for long. */
    void cancel();

    /**
     * Called when the transaction has a second resource, a service or a lock, so that others depend on its end. May be
     * called repeatedly.
     */
    default void onCoordinated() {}

    /** Sets the branch's connection aside while the transaction is suspended. */
    default void suspend() {}

    /** Puts the branch's connection back into use when the transaction is resumed. */
    default void resume() {}

    /**
     * Releases the connection and everything else that the branch holds. This is the last call, unless phase two is
     * {@linkplain #commitsLater asynchronous}.
     */
    void release();

    /** Describes the branch for messages, with its resource's name and any details that help to find it. */
    String describe();
}
