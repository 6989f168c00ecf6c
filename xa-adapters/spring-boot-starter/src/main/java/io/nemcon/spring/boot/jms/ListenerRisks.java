package io.nemcon.spring.boot.jms;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.jms.TransactionalConnectionFactory;
import io.nemcon.jms.internal.MessageRisks;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Reports the listener containers whose messages are not part of their transactions.
 *
 * @param hasEnlistedBroker whether a factory that is not Nemcon's may be a wrapper around one that is
 */
record ListenerRisks(RiskRegistry risks, boolean hasEnlistedBroker) {

    private static final String USE_XA = ". Give it a bean that is an XAConnectionFactory, without a wrapper";

    /**
     * Checks a container whose settings are final.
     *
     * @param beginsJta whether its manager begins Nemcon's transactions
     */
    void check(
            String id,
            AbstractMessageListenerContainer container,
            @Nullable PlatformTransactionManager manager,
            boolean beginsJta) {
        ConnectionFactory connections = container.getConnectionFactory();
        if (connections == null) {
            return;
        }
        String subject = subjectOf(id, container);
        String listener = "The listener " + id;
        boolean enlisting = connections instanceof TransactionalConnectionFactory;
        if (manager != null && !beginsJta && !(manager instanceof ResourceTransactionManager)) {
            risks.notChecked(
                    RiskKind.LISTENER_OUTSIDE_TRANSACTION,
                    subject,
                    listener + " has a " + manager.getClass().getName() + ", whose transactions Nemcon does not know");
        } else if (!beginsJta && enlisting) {
            risks.check(
                    RiskKind.LISTENER_OUTSIDE_TRANSACTION,
                    subject,
                    listener + " receives outside of transactions, as it does without Nemcon. Give it a"
                            + " DefaultMessageListenerContainer with the JTA transaction manager, or with one of the"
                            + " managers that join");
        } else if (!beginsJta || (!enlisting && !hasEnlistedBroker)) {
            risks.check(
                    RiskKind.LISTENER_OUTSIDE_TRANSACTION,
                    subject,
                    listener
                            + " receives from a factory that is not Nemcon's, as it does without Nemcon, so a message may be"
                            + " redelivered after its work has committed" + USE_XA);
        } else if (!isOrWrapsNemcons(connections)) {
            risks.notChecked(
                    RiskKind.LISTENER_OUTSIDE_TRANSACTION,
                    subject,
                    listener + " has a " + connections.getClass().getName() + ", and Nemcon cannot see whether that is"
                            + " a wrapper around a factory that takes part in transactions" + USE_XA);
        }
        if (beginsJta && !enlisting && !keepsConsumer(container)) {
            risks.check(
                    RiskKind.CONSUMER_PER_TRANSACTION,
                    subject,
                    listener + " creates a consumer for each message, so it does not keep the order, message groups,"
                            + " exclusive consumers or redelivery delays. Leave its cache level at the default"
                            + USE_XA);
        }
    }

    private static boolean isOrWrapsNemcons(@Nullable ConnectionFactory connections) {
        return connections instanceof TransactionalConnectionFactory
                || (connections instanceof SingleConnectionFactory single
                        && isOrWrapsNemcons(single.getTargetConnectionFactory()))
                || (connections instanceof DelegatingConnectionFactory wrapper
                        && isOrWrapsNemcons(wrapper.getTargetConnectionFactory()));
    }

    private static boolean keepsConsumer(AbstractMessageListenerContainer container) {
        return container instanceof DefaultMessageListenerContainer polling
                && polling.getCacheLevel() == DefaultMessageListenerContainer.CACHE_CONSUMER;
    }

    /** Prefers the destination, because a generated id changes when another listener is added. */
    private static String subjectOf(String id, AbstractMessageListenerContainer container) {
        Object destination =
                container.getDestination() == null ? container.getDestinationName() : container.getDestination();
        try {
            return MessageRisks.subjectOf(destination == null ? id : destination);
        } catch (JMSException unnamed) {
            return id;
        }
    }
}
