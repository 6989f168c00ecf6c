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
 * Warns where a consumer that lasts for only one transaction loses a guarantee of the broker. Each warning is logged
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

    private void warn(Object destination, String consequence) {
        if (logged.size() < WARNINGS_MAX && logged.add(destination + consequence)) {
            LOG.warn(
                    "the consumer of {} ends with its transaction, so {}. To keep the consumer, give its listener"
                            + " container the factory of forListeners() and the cache level CACHE_CONSUMER",
                    destination,
                    consequence);
        }
    }
}
