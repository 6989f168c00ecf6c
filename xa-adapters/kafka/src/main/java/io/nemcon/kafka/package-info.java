/**
 * Kafka and a database: {@link io.nemcon.kafka.KafkaOffsets} consumes in a transaction, {@link io.nemcon.kafka.KafkaOutbox}
 * produces in it, and {@link io.nemcon.kafka.KafkaTarget} delivers the messages of an outbox.
 */
// May import: agent.outbox, client.
@NullMarked
package io.nemcon.kafka;

import org.jspecify.annotations.NullMarked;
