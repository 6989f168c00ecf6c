package io.nemcon.jms;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAConnection;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.messaginghub.pooled.jms.pool.PooledConnection;
import org.messaginghub.pooled.jms.pool.PooledConnectionKey;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;
import org.messaginghub.pooled.jms.pool.PooledSessionKey;

/**
 * A physical connection and its sessions. Inside a transaction, all sessions that one thread creates are handles on one
 * physical session, which stays with the transaction until that has ended. Otherwise a thousand messages in one
 * transaction would need a thousand sessions. Thread-safe.
 */
final class BrokerConnection extends PooledConnection {

    /** Stands for sessions of transactions in the pool's keys. No acknowledge mode of JMS has this number. */
    private static final int IN_TRANSACTION = -1;

    /** Transaction and thread that work in a physical session: JMS allows one thread only. */
    record Place(Transaction transaction, Thread thread) {}

    private final OrdinaryConnection ordinary;
    private final BrokerRun run;
    private final boolean hasClientId;
    private final ResourceName name;
    private final TransactionManager transactions;
    private final boolean transactionRequired;
    private final Map<Place, SessionHandles> atWork = new ConcurrentHashMap<>();
    private final SessionChecks checks;

    /** Objects that go with a physical session from one transaction to the next. */
    record Reused(GuardedSession guard, PooledSessionHolder producers) {}

    private final Map<Session, Reused> reused = Collections.synchronizedMap(new IdentityHashMap<>());

    BrokerConnection(
            Connection connection,
            OrdinaryConnection ordinary,
            BrokerRun run,
            ResourceName name,
            TransactionManager transactions,
            boolean transactionRequired,
            SessionChecks checks) {
        super(connection);
        this.hasClientId = hasClientId(connection);
        this.ordinary = ordinary;
        this.run = run;
        this.checks = checks;
        this.name = name;
        this.transactions = transactions;
        this.transactionRequired = transactionRequired;
    }

    /** Asked before the first session, with which ActiveMQ Classic makes up an id. */
    private static boolean hasClientId(Connection connection) {
        try {
            return connection.getClientID() != null;
        } catch (JMSException broken) {
            return false; // its first session fails
        }
    }

    /** Whether the physical connection has a client id. */
    boolean hasClientId() {
        return hasClientId;
    }

    /** Returns the witness of the branch that this session is about to prepare. */
    Witness witnessOf(GuardedSession session) {
        return Witness.broker(run.current(), session.destinations());
    }

    PooledConnectionKey login() {
        return ordinary.login();
    }

    @Override
    protected Session makeSession(PooledSessionKey key) throws JMSException {
        if (key.getAckMode() == IN_TRANSACTION) {
            GuardedSession guard =
                    GuardedSession.pooled(((XAConnection) connection).createXASession(), reused::remove, checks);
            Session session = guard.session();
            reused.put(session, new Reused(guard, producersOf(session)));
            return session;
        }
        // A durable subscription belongs to a client's id, and only one connection can have that.
        Connection outside = hasClientId ? null : ordinary.get(this);
        return new OrdinarySessions(checks)
                .watched((outside == null ? connection : outside).createSession(key.isTransacted(), key.getAckMode()));
    }

    /** Returns what keeps the producers of a physical session from one handle to the next. */
    PooledSessionHolder producersOf(Session session) {
        return new PooledSessionHolder(this, session, isUseAnonymousProducers(), getExplicitProducerCacheSize());
    }

    @Override
    public void start() throws JMSException {
        super.start();
        ordinary.start();
    }

    @Override
    public synchronized void close() {
        run.onClose();
        super.close();
        ordinary.close();
    }

    @Override
    public Session createSession(boolean transacted, int ackMode) throws JMSException {
        Transaction transaction = current();
        if (transaction == null && transactionRequired) {
            throw new jakarta.jms.IllegalStateException("resource " + name
                    + " may only be used inside a transaction (transactionRequired), and this thread has none: begin"
                    + " one, or join the caller's");
        }
        if (transaction == null) {
            return borrow(transacted, ackMode);
        }
        Place place = new Place(transaction, Thread.currentThread());
        SessionHandles handles = atWork.get(place);
        return (handles == null ? begin(place).handles() : handles).newHandle();
    }

    /** Creates a session that is not pooled, and takes part in one transaction after another. */
    Session createListenerSession() throws JMSException {
        if (!(getConnection() instanceof XAConnection physical)) {
            throw new jakarta.jms.IllegalStateException("resource " + name + ": the connection is closed");
        }
        return new OwnedSession(this, new ListenerSession(this, name, physical.createXASession()).session());
    }

    /** Returns the thread's transaction; null if it has none. */
    @Nullable
    Transaction current() throws JMSException {
        try {
            return transactions.getTransaction();
        } catch (SystemException unknown) {
            throw caused(new JMSException("resource " + name + ": " + unknown.getMessage()), unknown);
        }
    }

    private JmsPoolSession borrow(boolean transacted, int ackMode) throws JMSException {
        try {
            return (JmsPoolSession) super.createSession(transacted, ackMode);
        } catch (JMSException refused) {
            if (refused.getCause() instanceof NoSuchElementException) {
                throw caused(
                        new ResourceAllocationException("resource " + name
                                + ": all sessions of its connection are in use (the limit is "
                                + getMaxSessionsPerConnection() + "); a transaction keeps its session until it has"
                                + " ended: shorten transactions, or raise maximumSessions"),
                        refused);
            }
            throw refused.getCause() instanceof JMSException broker ? broker : refused;
        }
    }

    /** Takes a physical session into the transaction. */
    private TransactedSession begin(Place place) throws JMSException {
        JmsPoolSession pooled = borrow(false, IN_TRANSACTION);
        incrementReferenceCount(); // the application may close its connection before the transaction ends
        TransactedSession session = new TransactedSession(
                this, place, pooled, Objects.requireNonNull(reused.get(pooled.getInternalSession())));
        atWork.put(place, session.handles());
        try {
            place.transaction().registerSynchronization(session);
            if (!place.transaction().enlistResource(new NamedXa(name.toString(), session.resource()).asBroker())) {
                throw new SystemException("the JMS session could not be enlisted");
            }
            return session;
        } catch (RollbackException | SystemException | RuntimeException refused) {
            session.discard();
            throw notEnlisted(refused);
        }
    }

    JMSException notEnlisted(Exception refused) {
        return caused(
                new TransactionInProgressException("resource " + name
                        + ": the JMS session could not join the transaction: " + refused.getMessage()),
                refused);
    }

    /** Makes the sessions that are created in a listener's transaction handles on the listener's own session. */
    void share(Place place, SessionHandles handles) {
        incrementReferenceCount();
        atWork.putIfAbsent(place, handles);
    }

    /** Called once for each session of a transaction, when that has ended. */
    void ended(Place place, SessionHandles handles) {
        atWork.remove(place, handles);
        decrementReferenceCount();
    }

    private static <X extends JMSException> X caused(X told, Exception cause) {
        told.initCause(cause);
        return told;
    }
}
