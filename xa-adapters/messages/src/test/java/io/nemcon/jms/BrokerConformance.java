package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnectionFactory;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** Ordinary sessions, subscriptions and client ids, which work with every broker as they do without Nemcon. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BrokerConformance {

    private static final long WAIT_MS = 30_000;

    private AutoCloseable broker;
    private Nemcon nemcon;
    private UserTransaction tx;
    private NemconConnectionFactory jobs;

    /** The name of this test's queue, topic, subscription and client id. */
    private String name;

    protected abstract AutoCloseable startBroker() throws Exception;

    /** @param clientId null for none */
    protected abstract XAConnectionFactory factory(String clientId);

    @BeforeAll
    void start() throws Exception {
        broker = startBroker();
        nemcon = Nemcon.open(NemconConfig.inMemory());
        tx = nemcon.userTransaction();
    }

    @AfterAll
    void stop() throws Exception {
        nemcon.close();
        broker.close();
    }

    @BeforeEach
    void open(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
        jobs = NemconConnectionFactory.builder(nemcon, "jobs")
                .broker(factory(null))
                .build();
    }

    @AfterEach
    void close() throws Exception {
        if (tx.getStatus() != Status.STATUS_NO_TRANSACTION) {
            tx.rollback();
        }
        jobs.close();
    }

    private void publish(ConnectionFactory factory, String... texts) {
        try (JMSContext context = factory.createContext()) {
            for (String text : texts) {
                context.createProducer().send(context.createTopic(name + "-topic"), text);
            }
        }
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(WAIT_MS);
        return message == null ? null : message.getBody(String.class);
    }

    private String nextOfQueue() throws JMSException {
        try (Connection connection = jobs.createConnection();
                Session session = connection.createSession()) {
            connection.start();
            return next(session.createConsumer(session.createQueue(name)));
        }
    }

    private MessageConsumer subscribe(Session session) throws JMSException {
        return session.createDurableSubscriber(session.createTopic(name + "-topic"), name);
    }

    @Test
    void onlyCommittedMessagesAreSentAndOnlyCommittedReceivesRemoveThem() throws Exception {
        tx.begin();
        Messages.send(jobs, name, "rolled back");
        tx.rollback();
        tx.begin();
        Messages.send(jobs, name, "first");
        tx.commit();
        Messages.send(jobs, name, "second");

        tx.begin();
        assertThat(nextOfQueue()).isEqualTo("first");
        tx.rollback();
        tx.begin();
        assertThat(nextOfQueue()).isEqualTo("first");
        tx.commit();
        assertThat(nextOfQueue()).isEqualTo("second");
    }

    private void enlist(StandInDatabase database) throws Exception {
        nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("orders", database));
    }

    @Test
    void aMessageCannotBeReceivedWhileItsDatabaseCommits() throws Exception {
        StandInDatabase database = new StandInDatabase();
        List<String> receivedEarly = new ArrayList<>();
        database.beforeCommit =
                () -> receivedEarly.add(CompletableFuture.supplyAsync(() -> Messages.receive(jobs, name))
                        .join());

        tx.begin();
        Messages.send(jobs, name, "ordered");
        enlist(database);
        tx.commit();

        assertThat(receivedEarly).containsExactly((String) null);
        assertThat(nextOfQueue()).isEqualTo("ordered");
    }

    @Test
    void recoveryDeliversAMessageAfterItsDatabaseAndTheSessionsGoOn() throws Exception {
        StandInDatabase database = new StandInDatabase();
        ParticipantAgent.of(nemcon).register(new XaRecoverableResource("orders", () -> database));
        Messages.send(jobs, name, "order");
        database.refusesCommits = true;

        tx.begin();
        assertThat(nextOfQueue()).isEqualTo("order");
        Messages.send(jobs, name, "confirmation");
        enlist(database);
        tx.commit();

        int refusedToApplication = database.refusedCommits.get();
        await().atMost(Duration.ofMillis(WAIT_MS))
                .until(() -> database.refusedCommits.get() >= refusedToApplication + 5);
        assertThat(Messages.receive(jobs, name)).isNull();

        database.refusesCommits = false;
        tx.begin();
        assertThat(nextOfQueue()).isEqualTo("confirmation");
        tx.commit();
        assertThat(Messages.receive(jobs, name)).isNull();
    }

    @Test
    void aLocalTransactionCommitsAndRollsBackAlsoOnAConnectionWithAClientId() throws Exception {
        try (Connection connection = jobs.createConnection()) {
            connection.setClientID(name);
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            Queue queue = session.createQueue(name);
            session.createProducer(queue).send(session.createTextMessage("rolled back"));
            session.rollback();
            session.createProducer(queue).send(session.createTextMessage("committed"));
            session.commit();

            assertThat(next(session.createConsumer(queue))).isEqualTo("committed");
            session.rollback();
        }

        assertThat(nextOfQueue()).isEqualTo("committed");
    }

    @Test
    void aListenersSubscriptionLastsFromOneTransactionToTheNext() throws Exception {
        try (Connection connection = jobs.forListeners().createConnection();
                Session session = connection.createSession()) {
            connection.start();
            MessageConsumer consumer = session.createConsumer(session.createTopic(name + "-topic"));
            publish(jobs, "first", "second");
            assertThatThrownBy(consumer::receiveNoWait).hasMessageContaining("in transactions only");

            tx.begin();
            assertThat(next(consumer)).isEqualTo("first");
            Messages.send(jobs, name, "rolled back");
            tx.rollback();
            tx.begin();
            assertThat(next(consumer)).isEqualTo("first");
            Messages.send(jobs, name, "committed");
            tx.commit();
            tx.begin();
            assertThat(next(consumer)).isEqualTo("second");
            tx.commit();
        }

        assertThat(nextOfQueue()).isEqualTo("committed");
    }

    @Test
    void aListenerGetsItsMessageAgainAfterItsTransactionTimedOut() throws Exception {
        try (Connection connection = jobs.forListeners().createConnection();
                Session session = connection.createSession()) {
            connection.start();
            MessageConsumer consumer = session.createConsumer(session.createTopic(name + "-topic"));
            publish(jobs, "first", "second");
            tx.setTransactionTimeout(1);
            tx.begin();
            tx.setTransactionTimeout(0);
            assertThat(next(consumer)).isEqualTo("first");
            await().atMost(Duration.ofMillis(WAIT_MS))
                    .pollInSameThread()
                    .until(() -> tx.getStatus() == Status.STATUS_ROLLEDBACK);
            assertThatThrownBy(consumer::receiveNoWait).isInstanceOf(JMSException.class);
            tx.rollback();

            tx.begin();
            assertThat(next(consumer)).isEqualTo("first");
            assertThat(next(consumer)).isEqualTo("second");
            tx.commit();
        }
    }

    /** The rollback waits for the receive call, which gives the broker time to apply its own timeout first. */
    @Test
    void aListenerKeepsItsSubscriptionIfItsTransactionTimesOutDuringAReceive() throws Exception {
        try (Connection connection = jobs.forListeners().createConnection();
                Session session = connection.createSession()) {
            connection.start();
            MessageConsumer consumer = session.createConsumer(session.createTopic(name + "-topic"));
            publish(jobs, "first");
            tx.setTransactionTimeout(2);
            tx.begin();
            tx.setTransactionTimeout(0);
            assertThat(next(consumer)).isEqualTo("first");
            assertThat(consumer.receive(4_000)).isNull();
            tx.rollback();
            publish(jobs, "second");

            tx.begin();
            assertThat(next(consumer)).isEqualTo("first");
            assertThat(next(consumer)).isEqualTo("second");
            tx.commit();
        }
    }

    @Test
    void aDurableSubscriptionIsTheSameInsideAndOutsideOfTransactions() throws Exception {
        publish(jobs, "before the subscription"); // the pooled connections are in use when the id is set
        try (Connection connection = jobs.createConnection()) {
            connection.setClientID(name);
            connection.start();
            try (Session outside = connection.createSession()) {
                subscribe(outside);
                tx.begin();
                assertThatThrownBy(() -> subscribe(connection.createSession()))
                        .isInstanceOf(InvalidClientIDException.class)
                        .hasMessageContaining("outside of transactions");
                tx.rollback();
            }
            publish(jobs, "first", "second");

            for (boolean commit : new boolean[] {false, true}) {
                tx.begin();
                try (Session inside = connection.createSession()) {
                    assertThat(next(subscribe(inside))).isEqualTo("first");
                }
                if (commit) {
                    tx.commit();
                } else {
                    tx.rollback();
                }
            }
            assertThat(next(subscribe(connection.createSession()))).isEqualTo("second");
        }

        try (Connection another = factory(null).createXAConnection()) {
            another.setClientID(name); // the id was given back
        }
    }

    @Test
    void theClientIdOfTheFactoryGoesToTheSubscriberAndNotToTheAgent() throws Exception {
        try (NemconConnectionFactory identified = NemconConnectionFactory.builder(nemcon, "identified")
                .broker(factory(name))
                .build()) {
            await().atMost(Duration.ofMillis(WAIT_MS)).until(() -> ParticipantAgent.of(nemcon).vitals().stream()
                    .allMatch(one -> one.scannedAgoMs() != VitalSigns.NEVER));
            try (Connection connection = identified.forListeners().createConnection();
                    Session session = connection.createSession()) {
                assertThat(connection.getClientID()).isEqualTo(name);
                connection.start();
                MessageConsumer consumer = subscribe(session);
                publish(identified, "outside");
                tx.begin();
                assertThat(next(consumer)).isEqualTo("outside");
                publish(identified, "inside");
                tx.commit();
            }
        }

        try (Connection connection = jobs.createConnection()) {
            connection.setClientID(name);
            connection.start();
            assertThat(next(subscribe(connection.createSession()))).isEqualTo("inside");
        }
    }

    @Test
    void aTransactionThatWaitsForTheReplyToItsOwnRequestIsToldSoAtOnce() throws Exception {
        tx.begin();
        try (Connection connection = jobs.createConnection();
                Session session = connection.createSession()) {
            connection.start();
            Queue replies = session.createTemporaryQueue();
            Message request = session.createMessage();
            request.setJMSReplyTo(replies);
            session.createProducer(session.createQueue(name)).send(request);
            Queue shared = session.createQueue(name + "-replies");
            String selector = "JMSCorrelationID = '" + request.getJMSMessageID() + "'";

            assertThatThrownBy(() -> next(session.createConsumer(replies)))
                    .hasMessageContaining("would wait for itself");
            assertThatThrownBy(() -> next(session.createConsumer(shared, selector)))
                    .hasMessageContaining("would wait for itself");
            assertThat(session.createConsumer(shared).receive(1))
                    .as("replies to earlier requests may come")
                    .isNull();
        }
    }
}
