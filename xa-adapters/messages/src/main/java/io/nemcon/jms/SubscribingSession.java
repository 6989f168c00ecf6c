package io.nemcon.jms;

import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session of a connection with a client id. It begins on a pooled connection, which has no id, and moves to the
 * connection with the id when it first names a subscription. What ends work applies to both sessions. Used by one
 * thread.
 */
final class SubscribingSession implements InvocationHandler {

    private static final Class<?>[] TYPES = {QueueSession.class, TopicSession.class};

    /** Methods that name a subscription. A broker looks that name up under the client id. */
    private static final Set<String> NEED_ID = Set.of(
            "createDurableSubscriber",
            "createDurableConsumer",
            "createSharedConsumer",
            "createSharedDurableConsumer",
            "unsubscribe");

    private static final Set<String> FOR_BOTH = Set.of("commit", "rollback", "recover");

    /** Opens the session on the connection with the id. */
    interface Opening {
        IdentifiedConnections.Lease open() throws JMSException;
    }

    private final Session first;
    private final Opening opening;
    private volatile IdentifiedConnections.@Nullable Lease identified;

    private SubscribingSession(Session first, Opening opening) {
        this.first = first;
        this.opening = opening;
    }

    static Session of(Session first, Opening opening) {
        return (Session) Proxies.of(TYPES, new SubscribingSession(first, opening));
    }

    @Override
    public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("close")) {
            close();
            return null;
        }
        if (name.equals("setMessageListener") && arguments != null && arguments[0] == null) {
            return null; // the handle clears it before it closes this session, which may have ended with its
            // transaction
        }
        IdentifiedConnections.Lease lease = identified;
        if (lease == null && NEED_ID.contains(name)) {
            first.getTransacted(); // throws if it has ended with its transaction
            lease = opening.open();
            identified = lease;
        }
        if (lease == null) {
            return Proxies.call(first, method, arguments);
        }
        if (FOR_BOTH.contains(name)) {
            Proxies.call(first, method, arguments);
        }
        return Proxies.call(lease.session(), method, arguments);
    }

    private void close() throws JMSException {
        IdentifiedConnections.Lease lease = identified;
        identified = null;
        try (lease) {
            first.close();
        }
    }
}
