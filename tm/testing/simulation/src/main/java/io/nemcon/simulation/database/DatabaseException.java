package io.nemcon.simulation.database;

import java.sql.SQLException;

/** A command that failed. Its kind says what the caller knows. */
final class DatabaseException extends SQLException {

    private static final long serialVersionUID = 1L;

    enum Kind {
        /** The command was not carried out, and the connection is fine. */
        REFUSED,
        /** A prepared branch of that name is not there. */
        NOT_PREPARED,
        /** The command may have been carried out, or may yet be; the connection is dead. */
        LOST,
        /** There is no connection to be had; nothing was done. */
        UNREACHABLE
    }

    private final Kind kind;

    DatabaseException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Whether the server has answered, and has not carried the command out. */
    static boolean isRefusal(SQLException error) {
        return error instanceof DatabaseException known
                && (known.kind == Kind.REFUSED || known.kind == Kind.NOT_PREPARED);
    }

    Kind kind() {
        return kind;
    }
}
