package io.nemcon.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.core.id.ResourceName;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.transaction.TransactionManager;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolConnection;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.messaginghub.pooled.jms.pool.PooledConnection;
import org.messaginghub.pooled.jms.pool.PooledConnectionKey;

/** The pool of physical connections. Thread-safe once it is in use. */
final class BrokerConnections extends JmsPoolConnectionFactory {

    private final ResourceName name;
    private final TransactionManager transactions;
    private final SessionChecks checks;
    private final RiskRegistry risks;
    private final IdentifiedConnections identified = new IdentifiedConnections();
    private boolean transactionRequired;
    private volatile @Nullable ConnectionFactory ordinary;
    private @Nullable String clientId;

    /** The logins of connections that are just being made: the pool tells them of only half of the work. */
    private final Map<Connection, PooledConnectionKey> logins = Collections.synchronizedMap(new IdentityHashMap<>());

    BrokerConnections(ResourceName name, Nemcon nemcon) {
        this.name = name;
        this.transactions = nemcon.transactionManager();
        this.checks = new SessionChecks(name, new MessageRisks(nemcon));
        this.risks = RiskRegistry.of(nemcon.risks());
        risks.checkBeforeOpening(name.value());
        risks.expectResource(name.value());
    }

    void setTransactionRequired(boolean required) {
        this.transactionRequired = required;
    }

    /**
     * Sets the broker, before the first use.
     *
     * @param ordinary makes the connections for work outside of transactions; null to derive it from the broker
     * @param id the client id of connections that set none of their own
     */
    void setBroker(XAConnectionFactory broker, @Nullable ConnectionFactory ordinary, @Nullable String id) {
        connectionFactory = broker;
        this.ordinary = ordinary;
        clientId = id;
    }

    @Nullable
    String clientId() {
        return clientId;
    }

    IdentifiedConnections identified() {
        return identified;
    }

    private XAConnection connectXa(PooledConnectionKey login) throws JMSException {
        XAConnectionFactory broker = (XAConnectionFactory) connectionFactory;
        return login.getUserName() == null
                ? broker.createXAConnection()
                : broker.createXAConnection(login.getUserName(), login.getPassword());
    }

    /** Returns a connection for work outside of transactions; null if the broker makes none. */
    @Nullable
    Connection connectOrdinary(PooledConnectionKey login) throws JMSException {
        ConnectionFactory broker = ordinary;
        if (broker == null) {
            broker = VendorFactory.ordinary((XAConnectionFactory) connectionFactory);
            ordinary = broker;
        }
        if (broker == null) {
            return null;
        }
        return login.getUserName() == null
                ? broker.createConnection()
                : broker.createConnection(login.getUserName(), login.getPassword());
    }

    /** Returns a connection with a client id and the pool's limits. It is not one of the pool. */
    PooledConnection connectWithId(PooledConnectionKey login, String id, boolean xa) throws JMSException {
        Connection outside = xa ? null : connectOrdinary(login);
        Connection physical = outside == null ? connectXa(login) : outside;
        try {
            physical.setClientID(id);
        } catch (JMSException | RuntimeException refused) {
            try (physical) {
                throw refused;
            }
        }
        PooledConnection made = xa ? pooled(physical, login) : new PooledConnection(physical);
        made.setMaxSessionsPerConnection(getMaxSessionsPerConnection());
        made.setMaxIdleSessionsPerConnection(getMaxIdleSessionsPerConnection());
        made.setBlockIfSessionPoolIsFull(isBlockIfSessionPoolIsFull());
        made.setBlockIfSessionPoolIsFullTimeout(getBlockIfSessionPoolIsFullTimeout());
        made.setUseAnonymousProducers(isUseAnonymousProducers());
        return made;
    }

    @Override
    protected Connection createProviderConnection(PooledConnectionKey login) throws JMSException {
        Connection made = connectXa(login);
        logins.put(made, login);
        return made;
    }

    @Override
    protected PooledConnection createPooledConnection(Connection made) {
        return pooled(made, Objects.requireNonNull(logins.remove(made)));
    }

    private BrokerConnection pooled(Connection made, PooledConnectionKey login) {
        BrokerRun run = new BrokerRun(name, (XAConnection) made, () -> connectXa(login));
        return new BrokerConnection(
                made, new OrdinaryConnection(this, login), run, name, transactions, transactionRequired, checks);
    }

    @Override
    protected JmsPoolConnection newPooledConnectionWrapper(PooledConnection connection) {
        return new ConnectionHandle(this, (BrokerConnection) connection);
    }

    @Override
    public void stop() {
        super.stop();
        identified.close();
        risks.resourceClosed(name.value());
    }

    /** The broker's own contexts would not take part in transactions. */
    @Override
    public boolean isUseProviderJMSContext() {
        return false;
    }
}
