package io.nemcon.client.outbox;

import java.sql.SQLException;
import java.time.Duration;

/**
 * Lets a receiver process each message once, although it may arrive several times. The message's id is written into a table
 * of the database, over the transaction's own connection. So it is recorded if the work commits, and never if that rolls
 * back. Thread-safe.
 *
 * <pre>{@code
 * tx.begin();
 * if (nemcon.inbox(orders).isNew(messageId)) {
 *     ... // work on connections of orders
 * }
 * tx.commit();
 * }</pre>
 */
public interface Inbox {

    /** Maximum number of characters of an id, and of a receiver's name. */
    int NAME_MAX = 255;

    /** How long an id is kept, unless {@link #retention} sets another time. */
    Duration RETENTION = Duration.ofDays(30);

    /**
     * Records the id in the calling thread's transaction, and returns whether no committed transaction has recorded it
     * before. If another transaction is recording it at this moment, the call waits for that one's outcome.
     *
     * @throws SQLException with SQLSTATE 25000 if the thread has no transaction, or the data source takes no part in it
     * @throws IllegalArgumentException if the id is empty, or longer than {@link #NAME_MAX}
     */
    boolean isNew(String id) throws SQLException;

    /**
     * Returns the inbox of another receiver. Each receiver processes a message once. By default the receiver is the client's
     * name, so all instances of an application share it.
     */
    Inbox receiver(String name);

    /** Returns an inbox that keeps each id for this long after its first arrival. Later, the id counts as new again. */
    Inbox retention(Duration time);
}
