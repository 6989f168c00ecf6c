/**
 * Recovery of JMS brokers, for the agents in applications and standing ones, and what the starter needs to know.
 *
 * <p>May import: {@code agent}, {@code core.id}, JMS. Start reading at {@link io.nemcon.jms.internal.BrokerRecovery}.
 */
@NullMarked
package io.nemcon.jms.internal;

import org.jspecify.annotations.NullMarked;
