package io.nemcon.spring.boot.jms;

import io.nemcon.jms.NemconConnectionFactory;
import io.nemcon.jms.TransactionalConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;

/**
 * The bean through which an application uses a broker. Unlike what is behind it, it has no method that closes it.
 * Spring would call that one before the client has ended the open transactions.
 */
final class EnlistedConnections
        implements TransactionalConnectionFactory, QueueConnectionFactory, TopicConnectionFactory, XAConnectionFactory {

    private final NemconConnectionFactory connections;
    private final XAConnectionFactory broker;

    EnlistedConnections(NemconConnectionFactory connections, XAConnectionFactory broker) {
        this.connections = connections;
        this.broker = broker;
    }

    @Override
    public ConnectionFactory forListeners() {
        return connections.forListeners();
    }

    @Override
    public Connection createConnection() throws JMSException {
        return connections.createConnection();
    }

    @Override
    public Connection createConnection(String userName, String password) throws JMSException {
        return connections.createConnection(userName, password);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return connections.createQueueConnection();
    }

    @Override
    public QueueConnection createQueueConnection(String userName, String password) throws JMSException {
        return connections.createQueueConnection(userName, password);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return connections.createTopicConnection();
    }

    @Override
    public TopicConnection createTopicConnection(String userName, String password) throws JMSException {
        return connections.createTopicConnection(userName, password);
    }

    @Override
    public JMSContext createContext() {
        return connections.createContext();
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return connections.createContext(sessionMode);
    }

    @Override
    public JMSContext createContext(String userName, String password) {
        return connections.createContext(userName, password);
    }

    @Override
    public JMSContext createContext(String userName, String password, int sessionMode) {
        return connections.createContext(userName, password, sessionMode);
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
