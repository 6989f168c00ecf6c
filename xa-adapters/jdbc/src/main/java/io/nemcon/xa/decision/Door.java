package io.nemcon.xa.decision;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens connections to a database outside the application's pool, in auto-commit mode. Thread-safe. */
public interface Door {

    /** @throws SQLException if there is no connection within this time, where the time can be limited */
    Connection open(long withinMs) throws SQLException;
}
