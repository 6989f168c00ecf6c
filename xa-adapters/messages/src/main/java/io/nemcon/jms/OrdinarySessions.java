package io.nemcon.jms;

import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import java.util.Objects;

/**
 * Watches the sessions that were created outside of transactions. A listener container that caches such a session and
 * begins a transaction for each message looks atomic, but acknowledges the message before the databases commit.
 */
final class OrdinarySessions {

    private static final Class<?>[] SESSION = {QueueSession.class, TopicSession.class};
    private static final Class<?>[] CONSUMER = {QueueReceiver.class, TopicSubscriber.class};

    private final BrokerConnection connection;
    private final ConsumerWarnings warnings;

    OrdinarySessions(BrokerConnection connection, ConsumerWarnings warnings) {
        this.connection = connection;
        this.warnings = warnings;
    }

    Session watched(Session session) {
        return (Session) Proxies.of(SESSION, (self, method, arguments) -> {
            Object returned = Proxies.call(session, method, arguments);
            return returned instanceof MessageConsumer consumer
                    ? watched(consumer, Objects.requireNonNull(arguments)[0])
                    : returned;
        });
    }

    private Object watched(MessageConsumer consumer, Object destination) {
        if (destination instanceof TemporaryQueue) {
            return consumer; // replies are meant to be received outside of the transaction
        }
        return Proxies.of(CONSUMER, (self, method, arguments) -> {
            if (method.getName().startsWith("receive") && connection.current() != null) {
                warnings.onReceivingOutside(destination);
            }
            return Proxies.call(consumer, method, arguments);
        });
    }
}
