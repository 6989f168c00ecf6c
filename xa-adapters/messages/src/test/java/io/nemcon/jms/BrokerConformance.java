package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.jms.internal.BrokerRecovery;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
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
import org.slf4j.LoggerFactory;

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
        nemcon = Nemcon.open(NemconConfig.inMemory()
                .acceptedRisks(
                        "consumer-per-transaction:jobs:aTransactionReceivesAGroupWithOneConsumerAfterAnotherAndThatIsOneRisk",
                        "listener-outside-transaction:jobs:anOrdinaryConsumerThatReceivesDuringATransactionIsARisk"));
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
    void anAgentFindsTheMarkerOfTheBrokersRunThatAnApplicationHasRead() throws Exception {
        XAConnectionFactory factory = factory(null);
        try (XAConnection used = factory.createXAConnection()) {
            BrokerRun run = new BrokerRun(new ResourceName("jobs"), used, factory::createXAConnection);
            String marker = await().until(run::current, read -> read.length() > 1);

            RecoverableResource agent = BrokerRecovery.of("jobs", factory, null, null);
            assertThat(agent.ask(null, Witness.broker(marker, name))).isEqualTo(Testimony.COMMITTED);
            assertThat(agent.ask(null, Witness.broker("another", name))).isEqualTo(Testimony.UNKNOWN);
            agent.close();
        }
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

    private TransactionControl control() throws SystemException {
        return TransactionControl.of(nemcon.transactionManager().getTransaction());
    }

    @Test
    void aRollbackToASavepointRollsEverythingBackOnlyIfAMessageHasFollowedIt() throws Exception {
        tx.begin();
        Messages.send(jobs, name, "before the savepoint");
        control().rollbackTo(control().setSavepoint());
        tx.commit();

        tx.begin();
        TransactionControl.Point beforeReceipt = control().setSavepoint();
        assertThat(nextOfQueue()).isEqualTo("before the savepoint");
        control().rollbackTo(beforeReceipt);
        assertThatThrownBy(tx::commit).hasMessageContaining("the receipt of a JMS message");

        tx.begin();
        Messages.send(jobs, name, "in the same session");
        TransactionControl.Point outer = control().setSavepoint();
        TransactionControl.Point inner = control().setSavepoint();
        Messages.send(jobs, name, "after the savepoint");
        control().release(inner);
        control().rollbackTo(outer);
        assertThatThrownBy(tx::commit).hasMessageContaining("a JMS message that was sent");

        assertThat(nextOfQueue()).isEqualTo("before the savepoint");
        assertThat(Messages.receive(jobs, name)).isNull();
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
    void aListenerSendsInItsOwnSessionAndNeedsNoneOfThePool() throws Exception {
        Messages.send(jobs, name + "-in", "order");
        try (NemconConnectionFactory small = NemconConnectionFactory.builder(nemcon, "small")
                        .broker(factory(null))
                        .maximumSessions(1)
                        .sessionTimeout(Duration.ofMillis(1))
                        .build();
                Connection connection = small.forListeners().createConnection();
                Session session = connection.createSession()) {
            connection.start();
            MessageConsumer consumer = session.createConsumer(session.createQueue(name + "-in"));
            tx.begin();
            assertThat(next(consumer)).isEqualTo("order");
            Messages.send(small, name, "by the factory");

            Transaction listeners = nemcon.transactionManager().suspend();
            tx.begin();
            Messages.send(small, name, "rolled back"); // takes the only session of the pool
            session.createProducer(session.createQueue(name)).send(session.createTextMessage("by the session"));
            tx.rollback();
            nemcon.transactionManager().resume(listeners);
            tx.commit();
        }

        assertThat(nextOfQueue()).isEqualTo("by the factory");
        assertThat(nextOfQueue()).isEqualTo("by the session");
    }

    private List<String> risksOfQueue(RiskKind kind) {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.kind() == kind && risk.subject().equals("jobs:" + name))
                .map(Risk::detail)
                .toList();
    }

    private interface Work {
        void run() throws Exception;
    }

    private static List<String> warningsOf(Work work) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(SessionChecks.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(log);
        try {
            work.run();
        } finally {
            logger.detachAppender(log);
        }
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void aTransactionReceivesAGroupWithOneConsumerAfterAnotherAndThatIsOneRisk() throws Exception {
        List<String> texts = List.of("first", "second");
        try (JMSContext context = jobs.createContext()) {
            texts.forEach(text ->
                    context.createProducer().setProperty("JMSXGroupID", "a").send(context.createQueue(name), text));
        }

        tx.begin();
        assertThat(nextOfQueue()).isEqualTo("first");
        if (allowsSecondConsumerInTransaction()) {
            assertThat(nextOfQueue()).isEqualTo("second");
        }
        tx.commit();

        assertThat(risksOfQueue(RiskKind.CONSUMER_PER_TRANSACTION))
                .singleElement()
                .asString()
                .contains(name, "JMSXGroupID", "forListeners()");
    }

    /** Whether a consumer that is closed in a transaction gives back its prefetched messages at once. */
    protected boolean allowsSecondConsumerInTransaction() {
        return true;
    }

    /** Whether the redelivery delay is lost with the consumer. */
    protected boolean delaysRedeliveryInConsumer() {
        return false;
    }

    @Test
    void aRedeliveryToANewConsumerIsWarnedOfIfThatSkipsTheDelay() throws Exception {
        Messages.send(jobs, name, "fails");

        List<String> warnings = warningsOf(() -> {
            for (int attempt = 0; attempt < 3; attempt++) {
                tx.begin();
                assertThat(nextOfQueue()).isEqualTo("fails");
                tx.rollback();
            }
        });

        assertThat(warnings).hasSize(delaysRedeliveryInConsumer() ? 1 : 0).allMatch(text -> text.contains("delay"));
    }

    @Test
    void anOrdinaryConsumerThatReceivesDuringATransactionIsARisk() throws Exception {
        try (Connection connection = jobs.createConnection();
                Session session = connection.createSession()) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(name));
            consumer.receiveNoWait();
            assertThat(risksOfQueue(RiskKind.LISTENER_OUTSIDE_TRANSACTION)).isEmpty();
            tx.begin();
            consumer.receiveNoWait();

            assertThat(risksOfQueue(RiskKind.LISTENER_OUTSIDE_TRANSACTION))
                    .singleElement()
                    .asString()
                    .contains(name, "forListeners()");
        }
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
            await().atMost(Duration.ofMillis(WAIT_MS))
                    .until(() -> ParticipantAgent.of(nemcon).vitals().stream()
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
