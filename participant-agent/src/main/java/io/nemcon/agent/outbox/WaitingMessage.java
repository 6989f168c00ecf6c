package io.nemcon.agent.outbox;

import org.jspecify.annotations.Nullable;

/**
 * A row of the outbox table. Immutable.
 *
 * @param seq the sequence number, which gives the order of delivery
 * @param failures the number of failed delivery attempts
 * @param deliverable false while its transaction is undecided, which happens only in undo mode. Later messages with its
 *     topic and key then wait
 */
record WaitingMessage(long seq, OutboxMessage message, int failures, boolean deliverable) {

    /** A topic and a key. Messages that share both are delivered in order. */
    record OrderingKey(String topic, String key) {}

    /** Returns null if the message has no key, and so may be delivered in any order. */
    @Nullable
    OrderingKey orderingKey() {
        String key = message.key();
        return key == null ? null : new OrderingKey(message.topic(), key);
    }
}
