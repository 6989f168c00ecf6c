package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions whose transaction is ended by its timeout, or whose connection breaks. */
class LostSessionsIT {

    private static final String QUEUE = "orders";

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
                .broker(broker.factory())
                .build();
    }

    @AfterEach
    void stop() throws Exception {
        jobs.close();
        nemcon.close();
        broker.close();
    }

    @Test
    void aTransactionWhoseTimeIsOverSendsNothingAndItsSessionIsNotUsedAgain() throws Exception {
        tx.setTransactionTimeout(1);
        tx.begin();
        tx.setTransactionTimeout(0);
        try (Connection connection = jobs.createConnection();
                Session session = connection.createSession();
                MessageProducer producer = session.createProducer(session.createQueue(QUEUE))) {
            producer.send(session.createTextMessage("too late"));
            await().atMost(Duration.ofSeconds(20))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> !canSend(session, producer));
            tx.rollback();
        }

        tx.begin();
        Messages.send(jobs, QUEUE, "in time");
        tx.commit();
        assertThat(Messages.receive(jobs, QUEUE)).isEqualTo("in time");
        assertThat(Messages.receive(jobs, QUEUE)).isNull();
    }

    @Test
    void aMessageThatArrivesWhenTheTimeIsOverIsNotLost() throws Exception {
        tx.setTransactionTimeout(1);
        tx.begin();
        tx.setTransactionTimeout(0);
        try (Connection connection = jobs.createConnection();
                Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createQueue(QUEUE))) {
            connection.start();
            assertThat(consumer.receive(20_000))
                    .as("the end of the transaction ends the wait")
                    .isNull();
            tx.rollback();
        }

        Messages.send(jobs, QUEUE, "an order");
        assertThat(Messages.receive(jobs, QUEUE)).isEqualTo("an order");
    }

    @Test
    void afterTheConnectionBrokeATransactionRollsBackAndTheNextOneGetsANewConnection() throws Exception {
        tx.begin();
        Messages.send(jobs, QUEUE, "lost with the connection");
        broker.breakConnections();
        assertThatThrownBy(tx::commit).isInstanceOf(jakarta.transaction.RollbackException.class);

        await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
            tx.begin();
            try {
                Messages.send(jobs, QUEUE, "sent");
            } catch (RuntimeException stillBroken) {
                tx.rollback();
                throw stillBroken;
            }
            tx.commit();
            return true;
        });
        assertThat(Messages.receive(jobs, QUEUE)).isEqualTo("sent");
        assertThat(Messages.receive(jobs, QUEUE)).isNull();
    }

    private static boolean canSend(Session session, MessageProducer producer) {
        try {
            producer.send(session.createTextMessage("too late"));
            return true;
        } catch (JMSException over) {
            return false;
        }
    }
}
