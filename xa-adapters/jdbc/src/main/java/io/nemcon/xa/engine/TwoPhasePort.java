package io.nemcon.xa.engine;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;
import java.util.Optional;

/** The commands of two-phase commit, on the connection of a {@link LocalTransaction}. */
public interface TwoPhasePort {

    /**
     * Prepares the transaction.
     *
     * @param decider to be stored with it, if the database {@linkplain #recordsDecider can}
     * @return the evidence that will prove its commit; empty if it wrote nothing, and has ended
     */
    Optional<Witness> prepare(DeciderTag decider) throws SQLException;

    /** See {@link io.nemcon.client.branch.Branch#recordsDecider}. */
    default boolean recordsDecider() {
        return false;
    }

    /** Returns advice to append to the error of a failed {@link #prepare}. */
    default String advice(SQLException error) {
        return "";
    }

    /** Commits the prepared transaction. The result is {@link BranchStatus#LEFT_TO_AGENT} if an agent has to report it. */
    BranchStatus commitPrepared() throws SQLException;

    BranchStatus rollbackPrepared() throws SQLException;

    /** Whether the connection can serve other work as soon as the transaction is prepared. */
    default boolean freesConnection() {
        return false;
    }
}
