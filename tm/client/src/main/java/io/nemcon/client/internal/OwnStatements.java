package io.nemcon.client.internal;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Takes connections for the statements that Nemcon runs on its own tables, such as the outbox. These bypass the filters
 * of an application's pool, because a firewall such as Druid's refuses them. The wish is kept with the calling thread,
 * so that it passes through whatever wraps the data source.
 */
public final class OwnStatements {

    private static final ThreadLocal<Boolean> CONNECTING = new ThreadLocal<>();

    private OwnStatements() {}

    /** Returns a connection that is part of the calling thread's transaction, if that has one. */
    public static Connection connect(DataSource source) throws SQLException {
        CONNECTING.set(true);
        try {
            return source.getConnection();
        } finally {
            CONNECTING.remove();
        }
    }

    /** Whether the calling thread is inside {@link #connect}. */
    public static boolean isConnecting() {
        return CONNECTING.get() != null;
    }
}
