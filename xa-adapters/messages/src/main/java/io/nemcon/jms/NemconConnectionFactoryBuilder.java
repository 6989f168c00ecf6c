package io.nemcon.jms;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Durations;
import io.nemcon.jms.internal.BrokerRecovery;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/** Builds a {@link NemconConnectionFactory}. Required is {@link #broker}; all else has a default. Not thread-safe. */
public final class NemconConnectionFactoryBuilder {

    /** Default of {@link #maximumConnections}. */
    public static final int CONNECTIONS = 1;

    /** Default of {@link #maximumSessions}. */
    public static final int SESSIONS = 500;

    /** Default of {@link #sessionTimeout}. */
    public static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);

    private final Nemcon nemcon;
    private final ResourceName name;
    private final BrokerConnections pool;
    private boolean given;
    private @Nullable XAConnectionFactory broker;
    private @Nullable ConnectionFactory ordinary;
    private @Nullable String user;
    private @Nullable String password;
    private @Nullable String clientId;

    NemconConnectionFactoryBuilder(Nemcon nemcon, ResourceName name) {
        this.nemcon = nemcon;
        this.name = name;
        this.pool = new BrokerConnections(name, nemcon);
        maximumConnections(CONNECTIONS);
        maximumSessions(SESSIONS);
        sessionTimeout(SESSION_TIMEOUT);
    }

    /**
     * Sets the broker, by its vendor's XAConnectionFactory. The broker need not be there yet.
     *
     * @param factory is not closed with the connection factory that is built. If it has a client id, {@link #build}
     *     removes that from it, and gives it to the one connection that has subscriptions
     */
    public NemconConnectionFactoryBuilder broker(XAConnectionFactory factory) {
        this.broker = factory;
        return this;
    }

    /**
     * Sets the vendor's factory for sessions outside of transactions. Needed only for ActiveMQ Classic with settings
     * that can't be read from its XA factory, such as key and trust managers. Default: derived from {@link #broker}.
     *
     * @param factory leads to the same broker, and has no client id
     */
    public NemconConnectionFactoryBuilder ordinaryBroker(ConnectionFactory factory) {
        this.ordinary = factory;
        return this;
    }

    /** Sets the user to log in as. Default: what the broker's factory says. */
    public NemconConnectionFactoryBuilder user(String name) {
        this.user = name;
        return this;
    }

    /** Sets the password of that user. */
    public NemconConnectionFactoryBuilder password(String secret) {
        this.password = secret;
        return this;
    }

    /**
     * Sets the maximum number of connections for each user. Their sessions are shared. Default: {@value #CONNECTIONS}.
     *
     * @throws IllegalArgumentException if it is less than 1
     */
    public NemconConnectionFactoryBuilder maximumConnections(int connections) {
        pool.setMaxConnections(atLeastOne("maximumConnections", connections));
        return this;
    }

    /**
     * Sets the maximum number of sessions of one connection. A transaction keeps one for each of its threads until it
     * has ended. Sessions that listeners keep are not counted. Default: {@value #SESSIONS}.
     *
     * @throws IllegalArgumentException if it is less than 1
     */
    public NemconConnectionFactoryBuilder maximumSessions(int sessions) {
        pool.setMaxSessionsPerConnection(atLeastOne("maximumSessions", sessions));
        pool.setMaxIdleSessionsPerConnection(sessions);
        return this;
    }

    /**
     * Sets how long {@code createSession} waits when all sessions are in use. Default: 30 seconds.
     *
     * @throws IllegalArgumentException if it is less than a millisecond
     */
    public NemconConnectionFactoryBuilder sessionTimeout(Duration timeout) {
        if (timeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "sessionTimeout must be at least 1 ms, not " + Durations.exact(timeout.toMillis()));
        }
        pool.setBlockIfSessionPoolIsFullTimeout(timeout.toMillis());
        return this;
    }

    /**
     * Sets whether sessions are refused to threads without a transaction. For messages that have to be part of their
     * caller's transaction: without one they would be sent at once, and nobody would notice before something is rolled
     * back. Default: false.
     */
    public NemconConnectionFactoryBuilder transactionRequired(boolean required) {
        pool.setTransactionRequired(required);
        return this;
    }

    /**
     * Configures the pool.
     *
     * @param settings is called at once
     */
    public NemconConnectionFactoryBuilder pool(Consumer<JmsPoolConnectionFactory> settings) {
        settings.accept(pool);
        return this;
    }

    private static int atLeastOne(String setting, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(setting + " must be at least 1, not " + value);
        }
        return value;
    }

    /**
     * Registers the broker with the agent for recovery. Connects to it at the first use.
     *
     * @throws IllegalStateException if there is no broker, if the agent already has a resource of this name, or if this
     *     builder has built one before
     */
    public NemconConnectionFactory build() {
        XAConnectionFactory factory = broker;
        if (factory == null) {
            throw new IllegalStateException("resource " + name
                    + ": no broker is configured: call broker(...) with your vendor's XAConnectionFactory, such as"
                    + " ActiveMQXAConnectionFactory");
        }
        if (given) {
            throw new IllegalStateException(
                    "resource " + name + ": this builder has already built its connection factory");
        }
        ParticipantAgent agent = ParticipantAgent.of(nemcon);
        if (clientId == null) { // before the agent connects, which makes some factories read-only
            clientId = VendorFactory.takeClientId(factory);
        }
        agent.register(BrokerRecovery.of(name.toString(), factory, user, password));
        given = true;
        pool.setBroker(factory, ordinary, clientId);
        return new NemconConnectionFactory(name, pool, agent, user, password);
    }
}
