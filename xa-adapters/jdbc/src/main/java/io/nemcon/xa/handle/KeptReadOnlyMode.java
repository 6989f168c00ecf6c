package io.nemcon.xa.handle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The read-only mode of a connection in a pool of Nemcon's, where it stays from one read-only branch to the next. The
 * pool does not see it, so every other use of the connection has to {@link #end} it first. Used by the thread that has
 * borrowed the connection.
 */
public final class KeptReadOnlyMode {

    private static final ConnectionMap<AtomicBoolean> IS_ON = new ConnectionMap<>();

    private KeptReadOnlyMode() {}

    /** Sends nothing if the mode is still on. */
    public static void begin(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        AtomicBoolean on = IS_ON.get(physical);
        if (on == null) {
            on = new AtomicBoolean();
            IS_ON.put(physical, on);
        }
        if (!on.get()) {
            physical.setReadOnly(true);
            on.set(true);
        }
    }

    /** Sends nothing unless the mode is on. After an exception the connection has to be discarded. */
    public static void end(Connection pooled) throws SQLException {
        Connection physical = pooled.unwrap(Connection.class);
        AtomicBoolean on = IS_ON.get(physical);
        if (on != null && on.getAndSet(false)) {
            physical.setReadOnly(false);
        }
    }
}
