package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;

/** Something that a transaction can wait for. */
public sealed interface LockHolder {

    /**
     * A connection to a database server.
     *
     * @param server identifies the server since its last start, under whichever resource name it is used
     * @param id the server's number for the connection
     */
    record Connection(String server, long id) implements LockHolder {}

    /** A transaction that a prepared branch or one of the group's locks is known to belong to. */
    record Transaction(Gtrid gtrid) implements LockHolder {}

    /** A request for the group's locks, by its number in its session. */
    record Claim(SessionId session, long number) implements LockHolder {}
}
