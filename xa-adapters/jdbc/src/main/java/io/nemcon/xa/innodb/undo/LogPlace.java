package io.nemcon.xa.innodb.undo;

import java.sql.Connection;

/**
 * The database of the undo log, as text to write before the names of its procedures: a connection may be in another
 * one. Thread-safe.
 */
final class LogPlace {

    private final String database;
    private final String prefix;

    /** Whether the server tells the driver when an SQL statement moves a connection to another database. */
    private volatile boolean told;

    /** @param database empty if the URL names none */
    LogPlace(String database) {
        this.database = database;
        this.prefix = database.isEmpty() ? "" : "`" + database.replace("`", "``") + "`.";
    }

    void told(boolean now) {
        told = now;
    }

    /** Returns the database's name; empty if the URL names none. */
    String database() {
        return database;
    }

    /** Returns the database's name, followed by a dot. */
    String prefix() {
        return prefix;
    }

    /**
     * Returns the same, but nothing if this connection is in that database now. With the name, the server first looks
     * for a package that is called so, which costs as much as a vote's row.
     */
    String before(Connection connection) {
        return told
                        && database.equals(((org.mariadb.jdbc.Connection) connection)
                                .getContext()
                                .getDatabase())
                ? ""
                : prefix;
    }
}
