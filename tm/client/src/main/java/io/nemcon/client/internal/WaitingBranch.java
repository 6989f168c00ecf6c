package io.nemcon.client.internal;

import org.jspecify.annotations.Nullable;

/** A branch whose lock waits its database can show. Its methods are called by any thread, and must not block. */
public interface WaitingBranch {

    /**
     * A connection as its server knows it.
     *
     * @param serverStarted see {@link ServerWaits#started}
     */
    record ServerConnection(LockWaitSource source, long id, long serverStarted) {}

    /** Returns the connection that has the branch's locks; null if that is not known. */
    @Nullable
    ServerConnection serverConnection();

    /** Whether a statement of the application is running. */
    boolean isWorking();
}
