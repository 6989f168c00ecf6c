package io.nemcon.jms;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the uses of a broker's sessions that lose a guarantee: a session that is not part of its thread's transaction,
 * and a consumer that is not one of {@code forListeners()}. Thread-safe.
 */
final class SessionChecks {

    private static final Logger LOG = LoggerFactory.getLogger(SessionChecks.class);

    /** Limits the memory and the log, because an application may use any number of destinations. */
    private static final int WARNINGS_MAX = 100;

    /** The package of ActiveMQ Classic's messages. Its redelivery delay is a state of the consumer. */
    private static final String CLASSIC = "org.apache.activemq.command.";

    private static final String KEEP_CONSUMER =
            "Give its listener container the factory of forListeners() and the cache"
                    + " level CACHE_CONSUMER, for Camel with the property camel.component.jms.cache-level-name";

    private final String resource;
    private final MessageRisks risks;
    private final Set<String> destinationsWithoutDelay = ConcurrentHashMap.newKeySet();

    SessionChecks(ResourceName resource, MessageRisks risks) {
        this.resource = resource.value();
        this.risks = risks;
    }

    /**
     * Called before a consumer is created that ends with its transaction.
     *
     * @param method the name of the session's method that creates it
     */
    void beforeCreating(String method, Object destination) throws JMSException {
        if (destination instanceof Topic && !(destination instanceof TemporaryTopic) && !method.contains("Durable")) {
            checkConsumer(destination, "its subscription is not durable");
        } else if (destination instanceof Queue) {
            // A group shows only after the receipt, and repeated attempts would make a dead letter of its message.
            risks.checkAgain(RiskKind.CONSUMER_PER_TRANSACTION, subjectOf(destination));
        }
    }

    /** Called when a consumer that ends with its transaction has received a message. */
    void onReceived(Object destination, Message message, boolean grouped) throws JMSException {
        if (grouped) {
            checkConsumer(
                    destination,
                    "the messages of a group (JMSXGroupID) move between consumers and may lose their order");
        }
        // A missing delay changes no data, and a refusal would make a dead letter of the message.
        if (message.getJMSRedelivered()
                && message.getClass().getName().startsWith(CLASSIC)
                && destinationsWithoutDelay.size() < WARNINGS_MAX
                && destinationsWithoutDelay.add(destination.toString())) {
            LOG.warn(
                    "the consumer of {} ends with its transaction, so ActiveMQ Classic redelivers a failed message"
                            + " without its redelivery delay. {}",
                    destination,
                    KEEP_CONSUMER);
        }
    }

    private void checkConsumer(Object destination, String finding) throws JMSException {
        risks.check(
                RiskKind.CONSUMER_PER_TRANSACTION,
                subjectOf(destination),
                "The consumer of " + destination + " ends with its transaction, and " + finding + ". " + KEEP_CONSUMER);
    }

    /** Called before a receive in a session that is in no transaction. */
    void beforeOrdinaryReceive(Object destination) throws JMSException {
        if (risks.isInTransaction()) {
            risks.check(
                    RiskKind.LISTENER_OUTSIDE_TRANSACTION,
                    subjectOf(destination),
                    "The consumer of " + destination + " receives outside of its thread's transaction, because its"
                            + " session was created before that began. To receive inside, give its listener container"
                            + " the factory of forListeners()");
        }
    }

    /** Called before a send in a session that is in no transaction. */
    void beforeOrdinarySend() {
        if (risks.isInTransaction()) {
            risks.check(
                    RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                    resource,
                    "A JMS session sends outside of its thread's transaction, because it was created before that"
                            + " began. Do not keep sessions, and put no CachingConnectionFactory around Nemcon's factory");
        } else {
            risks.beforeSendWithoutTransaction(resource);
        }
    }

    private String subjectOf(Object destination) throws JMSException {
        return resource + ":" + MessageRisks.subjectOf(destination);
    }
}
