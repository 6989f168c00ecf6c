package io.nemcon.jms;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import org.messaginghub.pooled.jms.JmsPoolJMSContext;

/** The connection factory that {@link NemconConnectionFactory#forListeners} returns. Thread-safe. */
final class ListenerConnections implements TransactionalConnectionFactory {

    private final NemconConnectionFactory connections;

    ListenerConnections(NemconConnectionFactory connections) {
        this.connections = connections;
    }

    @Override
    public ConnectionFactory forListeners() {
        return this;
    }

    @Override
    public ConnectionHandle createConnection() throws JMSException {
        return ((ConnectionHandle) connections.createConnection()).forListeners();
    }

    @Override
    public ConnectionHandle createConnection(String userName, String password) throws JMSException {
        return ((ConnectionHandle) connections.createConnection(userName, password)).forListeners();
    }

    @Override
    public JMSContext createContext() {
        return createContext(JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return context(this::createConnection, sessionMode);
    }

    @Override
    public JMSContext createContext(String userName, String password) {
        return createContext(userName, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(String userName, String password, int sessionMode) {
        return context(() -> createConnection(userName, password), sessionMode);
    }

    private interface Connecting {
        ConnectionHandle connect() throws JMSException;
    }

    private static JMSContext context(Connecting connecting, int sessionMode) {
        try {
            return new JmsPoolJMSContext(connecting.connect(), sessionMode);
        } catch (JMSException failed) {
            throw new JMSRuntimeException(failed.getMessage(), failed.getErrorCode(), failed);
        }
    }

    @Override
    public String toString() {
        return connections + ".forListeners()";
    }
}
