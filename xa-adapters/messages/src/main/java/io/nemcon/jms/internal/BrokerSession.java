package io.nemcon.jms.internal;

import io.nemcon.agent.XaRecoverableResource.XaSession;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent's session with a broker, apart from the application's connections: an error there breaks none of these. */
final class BrokerSession implements XaSession {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerSession.class);

    private final XAConnection connection;
    private final XASession session;

    BrokerSession(XAConnectionFactory broker, @Nullable String user, @Nullable String password) throws SQLException {
        XAConnection opened = null;
        try {
            opened = user == null ? broker.createXAConnection() : broker.createXAConnection(user, password);
            session = opened.createXASession();
            connection = opened;
        } catch (JMSException away) {
            SQLException told =
                    new SQLException("no session could be opened with the message broker: " + away.getMessage(), away);
            try {
                if (opened != null) {
                    opened.close();
                }
            } catch (JMSException broken) {
                told.addSuppressed(broken);
            }
            throw told;
        }
    }

    @Override
    public XAResource resource() {
        return session.getXAResource();
    }

    /** If the broker refuses, nothing is proved. The next scan shows whether the connection is broken. */
    @Override
    public boolean isInRun(String run) {
        try {
            connection.start();
            return RunMarkers.read(session).contains(run);
        } catch (JMSException | XAException refused) {
            LOG.warn("the queue {} could not be browsed: {}", RunMarkers.QUEUE, refused.toString());
            return false;
        }
    }

    @Override
    public void close() throws SQLException {
        try {
            connection.close();
        } catch (JMSException broken) {
            throw new SQLException(broken);
        }
    }
}
