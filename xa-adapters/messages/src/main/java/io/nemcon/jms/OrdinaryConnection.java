package io.nemcon.jms;

import jakarta.jms.Connection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.pool.PooledConnectionKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection for sessions outside of transactions, made when the first one is needed. Sessions of an XAConnection
 * can't do their work: those of Artemis refuse commit and acknowledge a message before it was received, and those of
 * ActiveMQ Classic refuse all work. Thread-safe.
 */
final class OrdinaryConnection {

    private static final Logger LOG = LoggerFactory.getLogger(OrdinaryConnection.class);

    private final BrokerConnections broker;
    private final PooledConnectionKey login;
    private @Nullable Connection connection;
    private boolean started;
    private boolean closed;

    OrdinaryConnection(BrokerConnections broker, PooledConnectionKey login) {
        this.broker = broker;
        this.login = login;
    }

    PooledConnectionKey login() {
        return login;
    }

    /**
     * Returns the connection; null if the broker makes none.
     *
     * @param failed is told when it breaks
     */
    synchronized @Nullable Connection get(ExceptionListener failed) throws JMSException {
        if (connection != null) {
            return connection;
        }
        if (closed) {
            throw new IllegalStateException("the connection is closed");
        }
        Connection made = broker.connectOrdinary(login);
        if (made == null) {
            return null;
        }
        connection = made;
        made.setExceptionListener(failed);
        if (started) {
            made.start();
        }
        return made;
    }

    synchronized void start() throws JMSException {
        if (connection != null && !started) {
            connection.start();
        }
        started = true;
    }

    void close() {
        Connection left;
        synchronized (this) {
            closed = true;
            left = connection;
        }
        if (left != null) {
            try {
                left.close();
            } catch (JMSException broken) {
                LOG.debug("a connection was broken when it was closed", broken);
            }
        }
    }
}
