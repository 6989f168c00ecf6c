package io.nemcon.client.outbox;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages with a transaction, to receivers that can't take part in one. A message is written into a table of the
 * database, over the transaction's own connection. So it is sent if the transaction commits, and never if it rolls
 * back. A process with an {@code OutboxDelivery} for this database delivers it then. Thread-safe.
 *
 * <pre>{@code
 * Outbox outbox = nemcon.outbox(orders);
 * tx.begin();
 * ... // work on connections of orders
 * outbox.send("orders", "customer-42", "{\"order\":17}");
 * tx.commit();
 * }</pre>
 *
 * <p>Each message arrives at least once. It always has the id that {@code send} returned, so a receiver can tell when
 * it comes again. Messages of one owner, topic and key arrive in the order in which they were sent, if that was in one
 * transaction, or if the later transaction began after the earlier one had committed.
 */
public interface Outbox {

    /** Maximum number of characters of a topic. */
    int TOPIC_MAX = 249;

    /** Maximum number of characters of an {@link #id} that the sender chooses. */
    int ID_MAX = 36;

    /** Maximum number of characters of a key. */
    int KEY_MAX = 500;

    /** Maximum number of characters of all headers together, as they are encoded in the table. */
    int HEADERS_MAX = 60_000;

    /** Maximum number of bytes of a body, unless {@link #bodyMax} sets another one. */
    int BODY_MAX = 1_000_000;

    /**
     * Maximum number of bytes that key and headers may add to a body of {@link #BODY_MAX} bytes, or to a larger limit
     * of {@link #bodyMax}. A whole message then fits into the mebibyte that Kafka accepts by default.
     */
    int OVERHEAD_MAX = 45_000;

    /** Maximum number of days that {@link #notBefore} may lie in the future. */
    int DELAY_DAYS_MAX = 3_660;

    /**
     * Sends a text, as UTF-8.
     *
     * @param key messages of one key stay in order; null if order does not matter
     * @return the message's id
     * @throws SQLException if the message is not accepted. With SQLSTATE 25000 the thread has no transaction, or the
     *     data source takes no part in it; with 42501 the table is missing or may not be written, and the message has
     *     the SQL for an administrator. A transaction's messages are inserted together before its commit, which fails
     *     if the database refuses them
     * @throws IllegalArgumentException if the message is longer than a limit, which is named
     */
    String send(String topic, @Nullable String key, String body) throws SQLException;

    /** Like {@link #send(String, String, String)}, with bytes. */
    String send(String topic, @Nullable String key, byte[] body) throws SQLException;

    /**
     * Like {@link #send(String, String, String)}, with headers.
     *
     * @param body null for a message without a body, by which Kafka removes a key from a compacted topic
     * @param headers names with their values. Names that begin with {@code nemcon-} are reserved
     */
    String send(String topic, @Nullable String key, byte @Nullable [] body, Map<String, String> headers)
            throws SQLException;

    /** Returns an outbox that also sends when the thread has no transaction: each message is committed by itself. */
    Outbox alsoWithoutTransaction();

    /**
     * Returns an outbox whose messages have this id instead of a new one. A receiver with an {@link Inbox} then also
     * recognizes a message that the application has sent twice.
     *
     * @param id 1 to {@link #ID_MAX} characters of printable ASCII, without blanks
     * @throws IllegalArgumentException if the id is not valid
     */
    default Outbox id(String id) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support chosen ids");
    }

    /** Returns an outbox with another limit for the number of bytes of a body. The receiver has to accept them too. */
    Outbox bodyMax(int bytes);

    /**
     * Returns an outbox whose messages are delivered only by the deliveries of this owner. By default the owner is that
     * of this client's {@code OutboxDelivery} for the database, or else {@code APPLICATION@RESOURCE}: the names of
     * the client and of the data source.
     *
     * @param name 1 to 64 of the characters {@code a-z A-Z 0-9 . _ -}, or two such names with {@code @} between them
     * @throws IllegalArgumentException if the name is not valid
     */
    default Outbox owner(String name) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support owners");
    }

    /**
     * Returns an outbox whose messages wait until the database's clock has reached this time. The order of a key is
     * kept, so later messages with the same topic and key wait too.
     *
     * @throws IllegalArgumentException if the time is more than {@link #DELAY_DAYS_MAX} days away
     */
    default Outbox notBefore(Instant time) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support scheduled messages");
    }
}
