package io.nemcon.torture.beside;

/** Steps of the delivery of an outbox, which are taken after the transaction. */
enum DeliveryPoint {
    /** A message is about to leave for its receiver. */
    DELIVERY_BEFORE_SENT,
    /** The receiver has it, and its row is still there. */
    DELIVERY_SENT,
    /** It has arrived, and is not stored. */
    RECEIVER_BEFORE_STORED,
    /** It is stored, and the sender is not answered. */
    RECEIVER_STORED
}
