package io.nemcon.torture.beside;

/** The crash points in the delivery of an outbox message, which happens after the transaction has committed. */
enum DeliveryPoint {
    /** A message is about to be sent to its receiver. */
    DELIVERY_BEFORE_SENT,
    /** The receiver has acknowledged the message, but its outbox row is not deleted yet. */
    DELIVERY_SENT,
    /** The message has arrived at the receiver, but is not stored yet. */
    RECEIVER_BEFORE_STORED,
    /** The receiver has stored the message, but has not responded to the sender yet. */
    RECEIVER_STORED,
    /** Kafka has the messages of a batch, but neither its marker nor its commit. */
    KAFKA_BEFORE_COMMIT,
    /** The answer to a commit was lost, and a new producer has fenced the old one. */
    KAFKA_FENCED,
    /** After that, the marker has been read, but its rows are not deleted yet. */
    KAFKA_MARKER_READ;

    boolean isReachedWith(ParticipantKind kind) {
        return switch (this) {
            case DELIVERY_BEFORE_SENT, DELIVERY_SENT -> kind == ParticipantKind.outbox || kind == ParticipantKind.kafka;
            case RECEIVER_BEFORE_STORED, RECEIVER_STORED -> kind == ParticipantKind.outbox;
            case KAFKA_BEFORE_COMMIT, KAFKA_FENCED, KAFKA_MARKER_READ -> kind == ParticipantKind.kafka;
        };
    }
}
