package io.nemcon.xa.twophase;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands by which one kind of database ends a branch, how it reads errors, and what it saw of the branch's work.
 * Commands use the branch's connection. After any exception but a refusal ({@link #refused}) nothing is known of what
 * they did. Only the methods named {@code ...Verified} use other connections. Threads: see
 * {@link io.nemcon.client.branch.Branch}.
 */
public interface BranchCommands {

    // ---- what was seen of the work

    /** Whether anything was done at all. */
    boolean worked();

    /** Whether anything but reads was seen. */
    boolean mayHaveWritten();

    /** Why the work cannot be committed, as text; null if it can. Sends nothing. */
    @Nullable
    String trouble();

    /** The error for which the work cannot be committed; null if there was none. */
    @Nullable
    SQLException failure();

    /**
     * What a statement has committed of the work before the branch's end, as a clause; empty if nothing. Sends nothing.
     */
    default String partCommitted() {
        return "";
    }

    /** Whether others see the work as soon as it is prepared, and not only when it is committed. Sends nothing. */
    default boolean visibleOncePrepared() {
        return false;
    }

    // ---- on the branch's own connection

    /**
     * Ends a branch that wrote nothing, in one round trip or two. Returns false if it did write: then it is open as
     * before.
     */
    boolean endedReadOnly() throws SQLException;

    /** Prepares the branch, and returns the evidence that will prove a commit. */
    Witness prepare() throws SQLException;

    /** Like {@link #prepare()}, and records with the branch who decides, if the database can. */
    default Witness prepare(DeciderTag decider) throws SQLException {
        return prepare();
    }

    /** Whether {@link #prepare(DeciderTag)} records who decides. Sends nothing. */
    default boolean recordsDecider() {
        return false;
    }

    /** Whether a standby may take over for the database without the last commits. Sends nothing. */
    default boolean mayFailOverWithLoss() {
        return false;
    }

    /** Whether {@link #prepare} found that the branch wrote nothing, and ended it. Sends nothing. */
    default boolean endedByPrepare() {
        return false;
    }

    /**
     * Called before a one-phase commit: gets the evidence that will prove it, if that is wanted and takes a command of
     * its own.
     */
    void askForWitness() throws SQLException;

    void commitOnePhase() throws SQLException;

    // ---- deciding: see the methods of the same names in io.nemcon.client.branch.Branch

    /** Whether it can be prepared. Sends nothing. */
    default boolean canPrepare() {
        return true;
    }

    default String wayBesideOthers() {
        return "";
    }

    /** Sends nothing. */
    default boolean canDecide() {
        return false;
    }

    /** Why it can't decide, as text; empty if it can. Sends nothing most of the time. */
    default String readyToDecide() {
        return "";
    }

    /**
     * Records the transaction as committed and commits the work, in one message. If the record is refused, the work is
     * not committed.
     */
    default void decide(List<DecidedBranch> prepared) throws SQLException {
        throw new SQLException(describe() + " can't decide its transaction", "0A000");
    }

    /** Sends nothing. */
    default int costOfPrepare() {
        return 0;
    }

    /** Sends nothing. */
    default Witness decisionWitness() {
        return Witness.NONE;
    }

    /**
     * Finds out the outcome of a {@link #decide} that was not answered: ends the connection, then reads the record, or
     * writes one that rules a commit out.
     */
    default OnePhaseEnd decisionVerified() {
        return OnePhaseEnd.unknown(describe() + " decides nothing");
    }

    default void decisionCarriedOut() {}

    /** Rolls back a branch that is not prepared, in whatever state it is. */
    void rollback() throws SQLException;

    /**
     * Whether a branch that voted YES no longer needs its connection. Then phase two begins with
     * {@link #commitVerified} and {@link #rollbackVerified}, and the two commands below are never called.
     */
    default boolean votedIsApart() {
        return false;
    }

    void commitPrepared() throws SQLException;

    /** See {@link io.nemcon.client.branch.Branch#commitsLater}. Only where {@link #votedIsApart}. */
    default boolean commitsLater() {
        return false;
    }

    /** See {@link io.nemcon.client.branch.Branch#commitLater}. */
    default void commitLater(Consumer<BranchEnd> ended) {
        throw new IllegalStateException(describe() + " does not commit later");
    }

    /**
     * How the branch ended after {@link #commitPrepared} was acknowledged: unsettled with an empty reason if an agent
     * is to report it.
     */
    default BranchEnd committed() {
        return BranchEnd.COMMITTED;
    }

    void rollbackPrepared() throws SQLException;

    /** Cancels the running statement; from any thread. */
    void cancel() throws SQLException;

    /** Restores the connection's settings, so that it can go back to the pool. */
    void reset() throws SQLException;

    /**
     * Whether the connection can go back to the pool as soon as its branch is prepared, and not only when that has
     * ended.
     */
    boolean freeOncePrepared();

    // ---- errors

    /** Whether the server refused the command and is still there, so that nothing of the command was done. */
    boolean refused(SQLException error);

    /** The error as one line of text. */
    String words(SQLException error);

    /** Text to append to the error of a failed prepare; may be empty. */
    String moreOnPrepare(SQLException error);

    /** Text to append to the error of a failed one-phase commit; may be empty. */
    String moreOnCommit(SQLException error);

    // ---- on other connections, in bounded time: prepared list first, then witness

    /**
     * Makes sure that an undecided branch is rolled back: ends its connection, so that no late prepare can arrive, then
     * rolls back what is prepared.
     */
    BranchEnd undoVerified();

    /** Commits the prepared branch, or finds out how it ended: somebody else may have ended it against the decision. */
    BranchEnd commitVerified(Witness witness);

    /**
     * Waits a moment for the agent that is to report a committed branch, then returns how the branch ended. For
     * transactions that rely on locks, which are kept until the report.
     */
    default BranchEnd awaitFinished(BranchEnd left) {
        return left;
    }

    /** Rolls back the prepared branch, or finds out how it ended, as {@link #commitVerified} does. */
    BranchEnd rollbackVerified(Witness witness);

    /** Finds out the outcome of a one-phase commit that was not answered: ends the connection, then looks. */
    OnePhaseEnd onePhaseVerified();

    /** For messages: the resource's name, and what a DBA needs to find the branch. */
    String describe();
}
