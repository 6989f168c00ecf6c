package io.nemcon.jms;

import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a session has sent in its current transaction. They leave the broker only at the commit, so a wait
 * for one of their replies can never succeed. Only waits that are certain to be in vain are recognized: on a temporary
 * destination of this transaction, or with a selector that names a request's message id. Thread-safe.
 */
final class UnsentRequests {

    /** Number of destinations, and of message ids, that are remembered for one transaction. */
    private static final int REMEMBERED_MAX = 1_000;

    private final Set<Object> temporary = new HashSet<>();
    private final Set<Destination> replyDestinations = new HashSet<>();
    private final Set<String> messageIds = new HashSet<>();

    synchronized void clear() {
        temporary.clear();
        replyDestinations.clear();
        messageIds.clear();
    }

    synchronized void createdTemporary(Object destination) {
        if (temporary.size() < REMEMBERED_MAX) {
            temporary.add(destination);
        }
    }

    synchronized void sent(Message message) throws JMSException {
        Destination replyTo = message.getJMSReplyTo();
        if (replyTo == null) {
            return;
        }
        if (temporary.contains(replyTo)) {
            replyDestinations.add(replyTo);
        }
        if (message.getJMSMessageID() != null && messageIds.size() < REMEMBERED_MAX) {
            messageIds.add(message.getJMSMessageID());
        }
    }

    /** Throws if a consumer with this destination and selector would wait for the reply to one of the requests. */
    synchronized void refuseWait(Object destination, @Nullable String selector) throws IllegalStateException {
        if (replyDestinations.contains(destination)
                || (selector != null
                        && messageIds.stream().anyMatch(id -> selector.endsWith("'" + id + "'"))
                        && selector.matches("\\s*JMSCorrelationID\\s*=\\s*'[^']*'"))) {
            throw new IllegalStateException("this transaction would wait for itself: it receives the reply on "
                    + destination + " to a request that is sent only when it commits. Send the request and receive the"
                    + " reply outside of the transaction, for example in a method with"
                    + " @Transactional(propagation = NOT_SUPPORTED)");
        }
    }
}
