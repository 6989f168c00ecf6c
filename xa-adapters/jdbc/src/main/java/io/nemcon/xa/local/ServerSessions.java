package io.nemcon.xa.local;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.internal.WaitingBranch.ServerConnection;
import io.nemcon.xa.waits.LockWaitDialect;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Identifies the server's sessions behind a pool's connections, so that they can be watched and ended. Thread-safe. */
public interface ServerSessions {

    /** The server's side of one connection. */
    interface Session {
        /** Returns the name under which it appears in these lock waits. */
        ServerConnection seenBy(LockWaitSource source);

        /** Whether the driver has closed the connection, so that no pool can hand it out again. */
        boolean isDisconnected() throws SQLException;

        /** Ends it over another connection, which releases its locks. Returns false if it is not gone yet. */
        boolean end(Connection other) throws SQLException;
    }

    /** Returns null if the session is not certain, as behind a proxy. */
    @Nullable
    Session of(Connection pooled) throws SQLException;

    LockWaitDialect lockWaits();
}
