package io.nemcon.client.branch;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import java.util.function.Consumer;

/**
 * One resource's part in one transaction. Resource adapters implement it; the transaction calls it, from one thread at
 * a time but not always the same one. {@link #cancel} may come from any thread at any time.
 *
 * <p>Methods block. They don't throw for what a database can do: the return value says what is known. After an
 * ambiguous answer an implementation first asks its database, for the prepared branches and then for the witness,
 * before it returns anything definite.
 *
 * <p>Order: work; then one of {@code endReadOnly}, {@code commitOnePhase}, {@code prepare}, {@code rollback}; after a
 * YES {@code commit} or {@code rollback}; last, always and once, {@code release}. Only what {@link #commitsLater} says
 * comes after that.
 */
public interface Branch {

    /**
     * Whether the branch can be prepared. One that can't is accepted alone only, unless it
     * {@linkplain #canDecide can decide}.
     */
    boolean twoPhase();

    /** Whether only reads were seen so far, so that {@link #endReadOnly} is worth its round trip. */
    boolean looksReadOnly();

    /**
     * Whether its statements may read from a snapshot, and miss what others commit from now on: at REPEATABLE READ or
     * above. Then it is too late to lock. False where that can't be told.
     */
    default boolean hasSnapshot() {
        return false;
    }

    /**
     * Whether others see its work as soon as it is prepared, not when it is committed, as in undo mode. If the
     * transaction is rolled back, its locks are then held until the work is undone.
     */
    default boolean visibleOncePrepared() {
        return false;
    }

    /**
     * Whether the next call of the branch overlaps with those of others on the same thread: its connection tells
     * {@link io.nemcon.client.internal.Overlap} when it waits. Else each branch needs a thread to be called in
     * parallel.
     */
    default boolean overlaps() {
        return false;
    }

    /**
     * Ends the branch if it wrote nothing.
     *
     * @return READ_ONLY if it wrote nothing, and is over; YES if it did write: nothing has happened, and it is still
     *     open; NO if it is broken
     */
    PrepareAnswer endReadOnly();

    /** Prepares the branch (XA 3.3, xa_prepare). After a NO it has been rolled back, and that was verified. */
    PrepareAnswer prepare();

    /** Like {@link #prepare()}, and stores who decides its transaction if it {@linkplain #recordsDecider can}. */
    default PrepareAnswer prepare(DeciderTag decider) {
        return prepare();
    }

    /**
     * Whether {@link #prepare(DeciderTag)} stores who decides. After a crash any other branch waits for every database
     * in which its process decides. Must not ask the database.
     */
    default boolean recordsDecider() {
        return false;
    }

    /**
     * Whether a standby may take over for its database without the last commits. The group has to know of each at once
     * then, to refuse new work there, so no other database decides in its place. Must not ask the database.
     */
    default boolean mayFailOverWithLoss() {
        return false;
    }

    /** Commits the branch without prepare (XA 3.3, xa_commit with TMONEPHASE). */
    OnePhaseEnd commitOnePhase();

    /** Commits the prepared branch. */
    BranchEnd commit();

    /**
     * Whether the application may go on before the branch is committed. For a branch whose commit needs no connection
     * of its own. Called once the transaction is decided; must not block. After a yes {@link #commitLater} always
     * follows, or {@link #commit}. If another branch has decided, its {@link #decisionWitness} and {@link
     * #decisionCarriedOut} come later too, after its {@link #release}.
     */
    default boolean commitsLater() {
        return false;
    }

    /**
     * Has the prepared branch committed soon, and waits for nothing. Called instead of {@link #commit}, once, after
     * {@link #release}, and only if the branch {@linkplain #commitsLater commits later}.
     *
     * @param ended receives the result, once and on any thread; does not block
     */
    default void commitLater(Consumer<BranchEnd> ended) {
        throw new UnsupportedOperationException(describe() + " does not support asynchronous commit");
    }

    /**
     * Whether the branch can decide the transaction by its own local commit, see {@link #decide}. Called when a commit
     * begins; must not ask the database.
     */
    default boolean canDecide() {
        return false;
    }

    /**
     * For a branch that can't be prepared: what an application or an administrator can do so that it may take part
     * beside others, as text. Empty if nothing is known. Must not ask the database.
     */
    default String wayBesideOthers() {
        return "";
    }

    /**
     * Makes the database ready to decide transactions of this session: from then on its agent can tell the outcome of
     * each. Called before each transaction that it is to decide, and before the group is told that the session decides
     * there. May ask the database, but should do so seldom.
     *
     * @return why it can't decide, and how to change that, as text; empty if it can
     */
    default String readyToDecide() {
        return "";
    }

    /**
     * Cost of preparing this branch, compared with others; any number. Of the branches that can decide, the most
     * expensive one does, which saves its prepare. Among equal ones it is the first. Must not ask the database.
     */
    default int costOfPrepare() {
        return 0;
    }

    /**
     * Commits the branch's work together with a note that the transaction is committed, in one message: both are there
     * from then on, or neither. All other branches are prepared by now.
     *
     * @return ROLLED_BACK only if neither can appear any more; UNKNOWN if the database can't be asked
     */
    default OnePhaseEnd decide() {
        throw new UnsupportedOperationException(describe() + " can't be the last resource of its transaction");
    }

    /**
     * Like {@link #decide()}, and stores the other branches with the decision. From their witnesses agents can tell
     * after a crash whether each of them was committed.
     */
    default OnePhaseEnd decide(List<DecidedBranch> prepared) {
        return decide();
    }

    /**
     * After {@link #decide} has committed: the number of its local transaction, which tells whether the database was
     * set back. NONE if it has none.
     */
    default Witness decisionWitness() {
        return Witness.NONE;
    }

    /**
     * Whether the answer to {@link #decide} was lost, so that its result had to be looked up in the database. If so,
     * the group is asked too before anything is rolled back: if this process stood still meanwhile, agents may have
     * carried the decision out and removed its note.
     */
    default boolean decisionLookedUp() {
        return false;
    }

    /** Age in ms below which nobody else removes the note of {@link #decide}, so that its absence proves a rollback. */
    default long decisionKeptMs() {
        return 30_000;
    }

    /**
     * All prepared branches are committed and the group knows it, so the note of {@link #decide} may be removed, at any
     * time. Called on any thread, as a rule after {@link #release}; must neither block nor use the connection.
     */
    default void decisionCarriedOut() {}

    /** Rolls back the branch, prepared or not. */
    BranchEnd rollback();

    /**
     * Says whether a statement has committed part of the branch's work before its end, as some do without being asked
     * to. Names the statement, such as "CREATE INDEX committed what was done before it"; empty if there was none. No
     * rollback undoes that part, so the application and an operator are told. Called after each of the calls above;
     * must not ask the database.
     */
    default String partCommitted() {
        return "";
    }

    /** Stops a running statement, so that a rollback can follow. Must not block for long. */
    void cancel();

    /** Parks the connection, when the transaction is suspended. */
    default void suspend() {}

    /** Uses the connection again, when the transaction is resumed. */
    default void resume() {}

    /**
     * Gives back the connection and all else that the branch holds. The last call, unless branches of the transaction
     * {@linkplain #commitsLater commit later}.
     */
    void release();

    /** Names the resource, and what else helps to find the branch, for messages. */
    String describe();
}
