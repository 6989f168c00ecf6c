/**
 * Delivers the messages of an outbox, to Kafka or to a function of yours. Begin with
 * {@link io.nemcon.agent.outbox.OutboxDelivery}.
 */
// For each database and owner, the coordinator elects one process to deliver the messages. May import: node, client.
@NullMarked
package io.nemcon.agent.outbox;

import org.jspecify.annotations.NullMarked;
