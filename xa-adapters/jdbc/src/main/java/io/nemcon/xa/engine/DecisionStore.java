package io.nemcon.xa.engine;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The table of decisions in one database, over one connection on which each command commits by itself. */
public interface DecisionStore {

    /**
     * The row of a transaction.
     *
     * @param branches the other branches of a committed transaction, if the row has them
     */
    record Row(boolean committed, List<DecidedBranch> branches) {}

    /** Returns the table's name, for messages. */
    String name();

    /**
     * Whether the table exists, as far as this user can see.
     *
     * @throws SQLException if this user may not write it
     */
    boolean exists() throws SQLException;

    Optional<Row> find(Gtrid gtrid) throws SQLException;

    /** Returns the row of this transaction's session. */
    Optional<SessionRecord> findSession(Gtrid gtrid) throws SQLException;

    /** Identifies the server's history. A promotion or a point-in-time recovery begins another one. */
    String timeline() throws SQLException;

    /** Identifies the run of the server from one start to the next. */
    String run() throws SQLException;

    /** Inserts a row that says ABORTED. Fails if the transaction has a row, or one is being committed. */
    void insertAborted(Gtrid gtrid) throws SQLException;

    /** Ends the session that is inserting the row of this transaction, if it can. */
    void endInserter(Gtrid gtrid) throws SQLException;

    /**
     * Returns when all that is visible now is on disk and on the synchronous standby.
     *
     * @return a transaction number that the database has reached; NONE if it has no such numbers
     */
    Witness awaitDurability() throws SQLException;
}
