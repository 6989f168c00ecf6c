package io.nemcon.jms;

import jakarta.jms.ConnectionFactory;

/**
 * A connection factory whose sessions take part in Nemcon's transactions: a {@link NemconConnectionFactory}, or the bean
 * that the Spring Boot starter creates for a broker. Not meant to be implemented by applications.
 */
public interface TransactionalConnectionFactory extends ConnectionFactory {

    /**
     * Returns a view of this factory for listeners, which have to keep their consumer from one transaction to the next:
     * subscriptions, message groups, exclusive consumers and redelivery delays depend on it. A session of the view that
     * is created outside of a transaction takes part in whatever transaction its thread has when it sends or receives,
     * and refuses both if there is none.
     */
    ConnectionFactory forListeners();
}
