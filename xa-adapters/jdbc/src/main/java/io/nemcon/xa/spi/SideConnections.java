package io.nemcon.xa.spi;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The connections that Nemcon uses beside those of the application's transactions, where it can't simply log in with
 * the database's own URL. The application's load never keeps it from getting one. Thread-safe.
 */
public interface SideConnections {

    /** What a connection is for. Connections for different purposes never share a session. */
    enum Purpose {
        /** Decisions, recovery and checks, which wait for no row for longer than about a second. */
        RECOVERY,
        /** Undos, which may wait for locked rows. */
        UNDO,
        /** Copying changes to a redo log, which changes the session's settings. */
        REDO
    }

    /**
     * Returns a connection in auto-commit mode, which the caller closes. A caller that keeps it between tasks has to
     * take turns with others: see {@link SharedSession}.
     */
    Connection open(Purpose purpose, long withinMs) throws SQLException;
}
