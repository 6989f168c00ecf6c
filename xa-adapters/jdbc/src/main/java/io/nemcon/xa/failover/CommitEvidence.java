package io.nemcon.xa.failover;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a commit leaves in a database, so that a server which lacks the commit can be recognized. Thread-safe. */
public interface CommitEvidence {

    /**
     * A commit, as the group can store it.
     *
     * @param timeline identifies the series to which the position belongs; never 0
     * @param position higher for later commits of the same timeline
     * @param branch null if the commit was another process's
     */
    record Commit(long timeline, long position, @Nullable BranchId branch) {}

    /** Checks the server's settings. Returns why commits leave no evidence, with the remedy; empty if they do. */
    Optional<String> limitation(Connection connection) throws SQLException;

    /** Returns the evidence of a branch that has just committed on this connection; null if there is none. */
    @Nullable
    Commit read(Connection connection, BranchId branch, Witness witness) throws SQLException;

    /** Describes the proof that the server lacks this commit. Empty if it has the commit, or nothing proves the loss. */
    Optional<String> loss(Connection connection, Commit commit) throws SQLException;
}
