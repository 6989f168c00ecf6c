package io.nemcon.xa.handle;

import java.sql.Connection;
import java.sql.SQLException;

/** A connection that forwards calls to another one. */
public interface DelegatedConnection extends Connection {

    /** The connection that calls are forwarded to; throws if they are refused. */
    Connection delegate() throws SQLException;
}
