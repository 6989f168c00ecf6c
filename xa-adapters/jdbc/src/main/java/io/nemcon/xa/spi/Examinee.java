package io.nemcon.xa.spi;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Tells the doctor how to examine one kind of database. The connections passed in are handles of a branch that the
 * examination began. Used by one thread; every call is bounded in time by the settings.
 */
public interface Examinee {

    /** How the database takes part if nothing is wrong with it. */
    CommitMode mode();

    /** Asks the database and its driver for versions and settings. Never throws: no answer is a finding too. */
    Facts facts();

    /** Makes the branch one that wrote, and leaves no trace once it is committed and {@link #cleanUp} was called. */
    void write(Connection handle) throws SQLException;

    /** Runs a statement that the database refuses. */
    void fail(Connection handle) throws SQLException;

    /** The database's own id for the session of this handle. */
    String session(Connection handle) throws SQLException;

    /** Ends a session from outside, as if its client had crashed. Returns when it is gone. */
    void endSession(String session) throws SQLException;

    /**
     * Whether a prepared branch of {@link #write} appears in the database's list of prepared branches, so that another
     * session can end it.
     */
    boolean listsBranchesOfTrials();

    /** Returns the statement that creates the table which {@link #write} has found missing; empty if there is none. */
    default String missingTable() {
        return "";
    }

    /** Whether a branch with a refused statement may still be prepared, without that statement. */
    boolean preparesAfterRefusedStatements();

    /** Removes what a committed branch of an examination left behind. */
    void cleanUp(BranchId branch) throws SQLException;
}
