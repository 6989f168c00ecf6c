package io.nemcon.jms;

import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.HashMap;
import java.util.Map;
import org.messaginghub.pooled.jms.pool.PooledConnection;

/**
 * The physical connections that have a client id. A broker gives an id to one connection only, and sessions inside and
 * outside of transactions need different kinds of connection. So the id goes to the kind that subscribes, and passes to
 * the other kind when no session uses it any more. Thread-safe.
 */
final class IdentifiedConnections {

    /** Connects to the broker with the client id. */
    interface Connecting {
        PooledConnection connect() throws JMSException;
    }

    /** Creates a session on a connection. */
    interface Opening {
        Session open(PooledConnection connection) throws JMSException;
    }

    /** A session, which keeps its connection open until it is closed. */
    record Lease(PooledConnection connection, Session session) implements AutoCloseable {

        @Override
        public void close() throws JMSException {
            try {
                session.close();
            } finally {
                connection.decrementReferenceCount();
            }
        }
    }

    private final Map<String, PooledConnection> byId = new HashMap<>();
    private boolean closed;

    /** @param xa whether the session takes part in transactions */
    Lease open(String id, boolean xa, Connecting connecting, Opening opening) throws JMSException {
        PooledConnection connection = acquire(id, xa, connecting);
        try {
            connection.start();
            return new Lease(connection, opening.open(connection));
        } catch (JMSException | RuntimeException failed) {
            connection.decrementReferenceCount();
            throw failed;
        }
    }

    private synchronized PooledConnection acquire(String id, boolean xa, Connecting connecting) throws JMSException {
        if (closed) {
            throw new IllegalStateException("the connection factory is closed");
        }
        PooledConnection holder = byId.get(id);
        if (holder != null && (holder instanceof BrokerConnection) == xa) {
            holder.incrementReferenceCount();
            if (!holder.isClosed()) {
                return holder;
            }
        } else if (holder != null && !release(id)) {
            throw new InvalidClientIDException("the client id " + id + " is in use for a subscription "
                    + (xa ? "outside of" : "inside") + " transactions, and a broker gives it to one connection only:"
                    + " close that session first, or use two client ids");
        }
        PooledConnection made = connecting.connect();
        made.incrementReferenceCount();
        byId.put(id, made);
        return made;
    }

    /** Gives the id back to the broker as soon as no session uses it. Returns whether that is now. */
    synchronized boolean release(String id) {
        PooledConnection holder = byId.get(id);
        if (holder != null) {
            holder.setHasExpired(true);
            holder.idleTimeoutCheck();
        }
        byId.values().removeIf(PooledConnection::isClosed);
        return !byId.containsKey(id);
    }

    synchronized void close() {
        closed = true;
        byId.values().forEach(PooledConnection::close);
        byId.clear();
    }
}
