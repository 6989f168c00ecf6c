package io.nemcon.xa.spi;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A side connection whose database session also serves others, because an application's pool can spare only few. It is
 * the caller's turn when the connection is opened, and until it is paused or closed. A connection stays with its
 * session, so what its user knows about the server holds for as long as it can be resumed.
 */
public interface SharedSession {

    /** Stands for a connection that has a session of its own. */
    SharedSession NOT_SHARED = new SharedSession() {
        @Override
        public boolean resume() {
            return true;
        }

        @Override
        public void pause() {}

        @Override
        public void discard() {}
    };

    /** An object that runs its statements on a side connection. */
    interface User {
        Connection connection();
    }

    /** Returns the session of a connection, or of a {@link User}. */
    static SharedSession of(Object connection) {
        Object used = connection instanceof User user ? user.connection() : connection;
        return used instanceof SharedSession shared ? shared : NOT_SHARED;
    }

    /**
     * Waits for the caller's next turn.
     *
     * @return false if the session has ended, so that a new connection has to be opened
     * @throws SQLException if it is still in use after the time that was allowed for opening the connection
     */
    boolean resume() throws SQLException;

    /** Ends the caller's turn. */
    void pause();

    /** Ends the session for all its users, because it is broken or leads to the wrong server. Only during a turn. */
    void discard();
}
