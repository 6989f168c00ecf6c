package io.nemcon.xa.failover;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The rows that a mode's branches commit together with their work. Thread-safe. */
public interface CommitMarkers {

    /** Implemented by a database whose branches leave such rows. */
    interface Owner {
        CommitMarkers commitMarkers();
    }

    /** Why a committed branch has no row. */
    enum Absence {
        /** The branch is prepared again, so recovery deals with it. */
        PREPARED,
        /** The purge watermark has passed it. */
        PURGED,
        /** Its table was dropped or emptied, or this is a state from before its first use. */
        TABLE_GONE,
        /** An agent purges the row after a minute, or earlier if a clock is wrong, and leaves no trace of that. */
        LOST_OR_PURGED,
        LOST
    }

    default boolean hasRow(Witness witness) {
        return witness.isPresent();
    }

    /**
     * Whether the markers are rows. Those have to be kept until they are counted, and can also be lost while the server
     * runs.
     */
    default boolean areRows() {
        return true;
    }

    /** Whether the server has certainly committed or prepared the branch. The connection is in auto-commit mode. */
    default boolean proves(Connection connection, BranchId branch, Witness witness) throws SQLException {
        Absence absence = absenceOf(connection, branch, witness);
        return absence == null || absence == Absence.PREPARED;
    }

    /** Looks up one key. Works inside a transaction, and may throw if the table is missing. */
    boolean contains(Connection connection, BranchId branch) throws SQLException;

    /** Returns null if the row is there. The connection is in auto-commit mode. */
    @Nullable
    Absence absenceOf(Connection connection, BranchId branch, Witness witness) throws SQLException;
}
