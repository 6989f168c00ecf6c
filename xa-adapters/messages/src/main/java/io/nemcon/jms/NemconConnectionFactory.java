package io.nemcon.jms;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import org.jspecify.annotations.Nullable;

/**
 * Pooled connections to a message broker that take part in the calling thread's transaction. Thread-safe.
 *
 * <p>A session that is created inside a transaction sends and receives in it: messages are sent when it commits, and
 * received ones come again if it rolls back. The session can be used until the transaction has ended. A session that is
 * created outside of a transaction is an ordinary one, and stays outside, whatever is begun later.
 *
 * <pre>{@code
 * NemconConnectionFactory jobs = NemconConnectionFactory.builder(nemcon, "jobs")
 *         .broker(new ActiveMQXAConnectionFactory("tcp://broker:61616")).build();
 * }</pre>
 */
public final class NemconConnectionFactory
        implements TransactionalConnectionFactory, QueueConnectionFactory, TopicConnectionFactory, AutoCloseable {

    private final ResourceName name;
    private final BrokerConnections pool;
    private final ParticipantAgent agent;
    private final @Nullable String user;
    private final @Nullable String password;
    private volatile boolean closed;

    NemconConnectionFactory(
            ResourceName name,
            BrokerConnections pool,
            ParticipantAgent agent,
            @Nullable String user,
            @Nullable String password) {
        this.name = name;
        this.pool = pool;
        this.agent = agent;
        this.user = user;
        this.password = password;
    }

    /**
     * Starts building a connection factory for this client's transactions. The agent inside the client recovers the
     * broker.
     *
     * @param name the broker's name in the group, the same in every process that uses it: 1 to 64 of
     *     {@code a-z A-Z 0-9 . _ -}
     * @throws IllegalArgumentException if the name has another length or other characters
     */
    public static NemconConnectionFactoryBuilder builder(Nemcon nemcon, String name) {
        return new NemconConnectionFactoryBuilder(nemcon, new ResourceName(name));
    }

    /** The broker's name in the group. */
    public ResourceName name() {
        return name;
    }

    @Override
    public ConnectionFactory forListeners() {
        return new ListenerConnections(this);
    }

    /** Returns a pooled connection, as the user that was set on the builder. */
    @Override
    public Connection createConnection() throws JMSException {
        return createConnection(user, password);
    }

    @Override
    public Connection createConnection(@Nullable String userName, @Nullable String password) throws JMSException {
        Connection connection = closed ? null : pool.createConnection(userName, password);
        if (connection == null) { // what a stopped pool returns
            throw new IllegalStateException(whyClosed());
        }
        return connection;
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return (QueueConnection) createConnection();
    }

    @Override
    public QueueConnection createQueueConnection(String userName, String password) throws JMSException {
        return (QueueConnection) createConnection(userName, password);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return (TopicConnection) createConnection();
    }

    @Override
    public TopicConnection createTopicConnection(String userName, String password) throws JMSException {
        return (TopicConnection) createConnection(userName, password);
    }

    @Override
    public JMSContext createContext() {
        return createContext(JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return createContext(user, password, sessionMode);
    }

    @Override
    public JMSContext createContext(String userName, String password) {
        return createContext(userName, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String userName, @Nullable String password, int sessionMode) {
        JMSContext context = closed ? null : pool.createContext(userName, password, sessionMode);
        if (context == null) {
            throw new IllegalStateRuntimeException(whyClosed());
        }
        return context;
    }

    private String whyClosed() {
        return "resource " + name + ": this connection factory is closed";
    }

    /**
     * Closes all connections, and ends recovery of the broker by this client's agent. A transaction that is still open
     * loses its session, and can only roll back. Idempotent.
     */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            agent.unregister(name);
            pool.stop();
        }
    }

    @Override
    public String toString() {
        return "NemconConnectionFactory[" + name + "]";
    }
}
