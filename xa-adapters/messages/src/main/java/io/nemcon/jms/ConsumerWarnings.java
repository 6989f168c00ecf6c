package io.nemcon.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns where a consumer loses a guarantee because it is not one of {@code forListeners()}. Each warning is logged
 * once for a destination and connection. Thread-safe.
 */
final class ConsumerWarnings {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWarnings.class);

    /** Limits the memory and the log, because an application may use any number of destinations. */
    private static final int WARNINGS_MAX = 100;

    /** The package of ActiveMQ Classic's messages. Its redelivery delay is a state of the consumer. */
    private static final String CLASSIC = "org.apache.activemq.command.";

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** @param method the name of the session's method that has created the consumer */
    void onCreated(String method, Object destination) {
        if (destination instanceof Topic && !(destination instanceof TemporaryTopic) && !method.contains("Durable")) {
            warn(destination, "messages between two transactions are missed, unless the subscription is durable");
        }
    }

    void onReceived(Object destination, Message message, boolean grouped) throws JMSException {
        if (grouped) {
            warn(destination, "the messages of a group (JMSXGroupID) move between consumers and may lose their order");
        }
        if (message.getJMSRedelivered() && message.getClass().getName().startsWith(CLASSIC)) {
            warn(destination, "ActiveMQ Classic redelivers a failed message without its redelivery delay");
        }
    }

    /** Called when a consumer whose session is in no transaction receives on a thread that has one. */
    void onReceivingOutside(Object destination) {
        if (isFirst(destination + " outside")) {
            LOG.warn(
                    "the consumer of {} receives outside of its thread's transaction, because its session was created"
                            + " before that began. A message can be lost if the transaction fails to commit. To receive"
                            + " inside, give its listener container the factory of forListeners()",
                    destination);
        }
    }

    private boolean isFirst(String warning) {
        return logged.size() < WARNINGS_MAX && logged.add(warning);
    }

    private void warn(Object destination, String consequence) {
        if (isFirst(destination + consequence)) {
            LOG.warn(
                    "the consumer of {} ends with its transaction, so {}. To keep the consumer, give its listener"
                            + " container the factory of forListeners() and the cache level CACHE_CONSUMER. With Camel"
                            + " on Spring Boot that takes the property camel.component.jms.cache-level-name",
                    destination,
                    consequence);
        }
    }
}
