package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;

/** Something that a transaction can wait for. */
public sealed interface LockHolder {

    /**
     * A connection to a database server.
     *
     * @param server identifies the server since its last start, under whichever resource name it is used. For
     *     PostgreSQL that is the time of the start; for MariaDB and MySQL it is "host:port", a blank, and that time
     * @param id the server's number for the connection
     */
    record Connection(String server, long id) implements LockHolder {

        /** Returns the SQL statement by which an operator ends it. */
        public String statementToEnd() {
            return server.contains(" ") ? "KILL " + id : "SELECT pg_terminate_backend(" + id + ")";
        }
    }

    /** A transaction that a prepared branch or one of the group's locks is known to belong to. */
    record Transaction(Gtrid gtrid) implements LockHolder {}

    /** A request for the group's locks, by its number in its session. */
    record Claim(SessionId session, long number) implements LockHolder {}
}
