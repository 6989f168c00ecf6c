package io.nemcon.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.messaginghub.pooled.jms.pool.PooledConnection;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;
import org.messaginghub.pooled.jms.pool.PooledSessionKey;

/** Handle on a session that belongs to no pool, and is closed with the handle. */
final class OwnedSession extends JmsPoolSession {

    private static final PooledSessionKey KEY = new PooledSessionKey(false, Session.AUTO_ACKNOWLEDGE);

    OwnedSession(PooledConnection connection, Session session) {
        super(
                KEY,
                new PooledSessionHolder(connection, session, connection.isUseAnonymousProducers(), 0),
                new KeptSession(() -> {}),
                false);
    }

    @Override
    public void close() throws JMSException {
        internalClose(true);
    }
}
