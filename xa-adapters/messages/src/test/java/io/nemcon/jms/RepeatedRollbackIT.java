package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.jms.internal.BrokerRecovery;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Artemis keeps an unprepared branch, with the messages that it has received, after its session has closed. */
class RepeatedRollbackIT {

    private static final String QUEUE = "orders";
    private static final long WAIT_MS = 20_000;

    private final AtomicInteger refusedConnections = new AtomicInteger();
    private volatile boolean unreachable;

    private BrokerInMemory broker;
    private Nemcon nemcon;
    private UserTransaction tx;
    private NemconConnectionFactory jobs;

    @BeforeEach
    void start() throws Exception {
        broker = new BrokerInMemory();
        nemcon = Nemcon.open(NemconConfig.inMemory());
        tx = nemcon.userTransaction();
        jobs = NemconConnectionFactory.builder(nemcon, "jobs")
                .broker(new UnreliableFactory())
                .build();
        Messages.send(broker.factory(), QUEUE, "an order");
        tx.setTransactionTimeout(600); // The broker's own timeout must not free the message.
    }

    @AfterEach
    void stop() throws Exception {
        jobs.close();
        nemcon.close();
        broker.close();
    }

    @Test
    void aMessageComesAgainIfTheRollbackFindsItsSessionClosed() throws Exception {
        receiveInTransactionAndCloseSession();

        tx.rollback();

        awaitRedelivery();
    }

    @Test
    void aMessageComesAgainIfTheCommitFindsItsSessionClosed() throws Exception {
        receiveInTransactionAndCloseSession();
        nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("orders", new StandInDatabase()));

        assertThatThrownBy(tx::commit).isInstanceOf(RollbackException.class);

        awaitRedelivery();
    }

    @Test
    void theRollbackIsRepeatedUntilTheBrokerCanBeReachedAgain() throws Exception {
        receiveInTransactionAndCloseSession();
        unreachable = true;
        tx.rollback();
        eventually().until(() -> refusedConnections.get() >= 2);
        assertThat(Messages.receive(broker.factory(), QUEUE)).isNull();

        unreachable = false;

        awaitRedelivery();
    }

    @Test
    void theRollbackOfTheApplicationsOwnXaResourceIsRepeatedToo() throws Exception {
        ParticipantAgent.of(nemcon).register(BrokerRecovery.of("own", broker.factory(), null, null));
        tx.begin();
        try (XAConnection connection = broker.factory().createXAConnection()) {
            XASession session = connection.createXASession();
            nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("own", session.getXAResource()));
            connection.start();
            MessageConsumer consumer = session.createConsumer(session.createQueue(QUEUE));
            assertThat(consumer.receive(WAIT_MS)).isNotNull();
        }

        tx.rollback();

        awaitRedelivery();
    }

    /** Does what a listener container does when it is told of a broken connection while its listener is at work. */
    private void receiveInTransactionAndCloseSession() throws Exception {
        try (Connection connection = jobs.forListeners().createConnection();
                Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createQueue(QUEUE))) {
            connection.start();
            tx.begin();
            assertThat(consumer.receive(WAIT_MS)).isNotNull();
        }
    }

    private void awaitRedelivery() {
        eventually().until(() -> Messages.receive(broker.factory(), QUEUE), "an order"::equals);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMillis(WAIT_MS));
    }

    /** Opens no new connection while the broker is to be unreachable. */
    @SuppressWarnings("serial")
    private final class UnreliableFactory extends ActiveMQXAConnectionFactory {

        UnreliableFactory() {
            super(broker.url());
        }

        @Override
        public XAConnection createXAConnection() throws JMSException {
            if (unreachable) {
                refusedConnections.incrementAndGet();
                throw new JMSException("the broker can't be reached");
            }
            return super.createXAConnection();
        }
    }
}
