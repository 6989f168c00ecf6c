package io.nemcon.jms;

import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import java.util.Objects;

/**
 * Watches the sessions that were created outside of transactions. A listener container that caches such a session and
 * begins a transaction for each message looks atomic, but acknowledges the message before the databases commit. A
 * message that such a session sends survives a rollback.
 */
record OrdinarySessions(SessionChecks checks) {

    private static final Class<?>[] SESSION = {QueueSession.class, TopicSession.class};
    private static final Class<?>[] CONSUMER = {QueueReceiver.class, TopicSubscriber.class};
    private static final Class<?>[] PRODUCER = {QueueSender.class, TopicPublisher.class};

    Session watched(Session session) {
        return (Session) Proxies.of(SESSION, (self, method, arguments) -> {
            Object returned = Proxies.call(session, method, arguments);
            if (returned instanceof MessageProducer producer) {
                return watched(producer);
            }
            return returned instanceof MessageConsumer consumer
                    ? watched(consumer, Objects.requireNonNull(arguments)[0])
                    : returned;
        });
    }

    private Object watched(MessageProducer producer) {
        return Proxies.of(PRODUCER, (self, method, arguments) -> {
            if (method.getName().equals("send") || method.getName().equals("publish")) {
                checks.beforeOrdinarySend();
            }
            return Proxies.call(producer, method, arguments);
        });
    }

    private Object watched(MessageConsumer consumer, Object destination) {
        if (destination instanceof TemporaryQueue) {
            return consumer; // replies are meant to be received outside of the transaction
        }
        return Proxies.of(CONSUMER, (self, method, arguments) -> {
            if (method.getName().startsWith("receive")) {
                checks.beforeOrdinaryReceive(destination);
            }
            return Proxies.call(consumer, method, arguments);
        });
    }
}
