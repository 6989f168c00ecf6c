package io.nemcon.spring.boot.jms;

import io.nemcon.jms.NemconConnectionFactory;
import io.nemcon.jms.TransactionalConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import org.springframework.jms.connection.DelegatingConnectionFactory;

/**
 * The bean through which an application uses a broker. Unlike what is behind it, it has no method that closes it.
 * Spring would call that one before the client has ended the open transactions.
 */
final class EnlistedConnections extends DelegatingConnectionFactory
        implements TransactionalConnectionFactory, XAConnectionFactory {

    private final NemconConnectionFactory connections;
    private final XAConnectionFactory broker;

    EnlistedConnections(NemconConnectionFactory connections, XAConnectionFactory broker) {
        this.connections = connections;
        this.broker = broker;
        setTargetConnectionFactory(connections);
    }

    @Override
    public ConnectionFactory forListeners() {
        return connections.forListeners();
    }

    /** Returns a connection of the broker's own, for those who enlist its sessions themselves. */
    @Override
    public XAConnection createXAConnection() throws JMSException {
        return broker.createXAConnection();
    }

    @Override
    public XAConnection createXAConnection(String userName, String password) throws JMSException {
        return broker.createXAConnection(userName, password);
    }

    @Override
    public XAJMSContext createXAContext() {
        return broker.createXAContext();
    }

    @Override
    public XAJMSContext createXAContext(String userName, String password) {
        return broker.createXAContext(userName, password);
    }

    @Override
    public String toString() {
        return connections.toString();
    }
}
