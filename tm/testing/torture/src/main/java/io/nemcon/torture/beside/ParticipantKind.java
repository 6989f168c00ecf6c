package io.nemcon.torture.beside;

/**
 * The kind of participant that a test transaction has in addition to its first database. The constants are the values
 * of the option {@code --beside}.
 */
public enum ParticipantKind {
    /** A message broker. */
    messages,
    /** A transactional outbox, whose messages are delivered to a non-transactional receiver. */
    outbox,
    /** Kafka, to which an outbox delivers each message once. */
    kafka,
    /** A database that is accessed through its vendor's {@code XADataSource}. */
    xa,
    /** Another service, which joins the transaction and calls the first service back. */
    services
}
