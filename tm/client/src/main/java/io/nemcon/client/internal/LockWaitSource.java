package io.nemcon.client.internal;

import io.nemcon.core.deadlock.ServerWaits;
import java.sql.SQLException;
import java.util.List;

/** Asks one database who blocks whom. Thread-safe. */
public interface LockWaitSource {

    /**
     * Returns the waits of these connections, and of those that they wait for. Blocks, for a limited time.
     *
     * @throws SQLException if the database does not say; the message names a privilege that may be missing
     */
    ServerWaits read(List<Long> connections) throws SQLException;

    /** Closes the connection that it keeps for this. The next call opens another one. May block. */
    void release();
}
