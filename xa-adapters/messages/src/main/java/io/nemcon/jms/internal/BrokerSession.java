package io.nemcon.jms.internal;

import io.nemcon.agent.XaRecoverableResource.XaSession;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.sql.SQLException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** An agent's session with a broker, apart from the application's connections: an error there breaks none of these. */
final class BrokerSession implements XaSession {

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

    @Override
    public void close() throws SQLException {
        try {
            connection.close();
        } catch (JMSException broken) {
            throw new SQLException(broken);
        }
    }
}
