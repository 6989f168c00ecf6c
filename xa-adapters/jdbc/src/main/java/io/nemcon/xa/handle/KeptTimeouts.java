package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.Statement;

/** The server timeouts that a transaction has left on a connection which the application now uses outside of one. */
public interface KeptTimeouts {

    /**
     * Called before the application gets an object of the driver, or begins a transaction of its own. The timeouts could
     * end such work.
     */
    void remove() throws SQLException;

    /** Unless this throws, {@link #afterStatement} follows. */
    default void beforeStatement(Statement statement) throws SQLException {}

    default void afterStatement() {}
}
