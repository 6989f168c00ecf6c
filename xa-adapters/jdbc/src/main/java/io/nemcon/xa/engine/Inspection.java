package io.nemcon.xa.engine;

import io.nemcon.core.protocol.Decision;
import java.sql.SQLException;

/** The questions about one branch that {@link InDoubtResolver} asks over one connection, in the order given here. */
public interface Inspection extends AutoCloseable {

    /** Sets the time limit of the next answers. */
    default void limitAnswers(long timeoutMs) throws SQLException {}

    /** Ends the branch's own session, so that no late command can arrive. Returns false if it is not gone yet. */
    default boolean endOwner() throws SQLException {
        return true;
    }

    default boolean isPrepared() throws SQLException {
        return false;
    }

    /** Ends the prepared branch. The result is {@link BranchStatus#PENDING} unless the answer proves the outcome. */
    default BranchStatus finish(Decision decision) throws SQLException {
        throw new IllegalStateException("internal error: the branch is not prepared");
    }

    /** Returns the outcome of the branch, which is not prepared. */
    BranchStatus outcome() throws SQLException;

    /** Throws if the answers may have come from different runs of the server, as they can behind a pooler. */
    default void requireSameServer() throws SQLException {}

    @Override
    default void close() throws SQLException {}
}
