package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transaction;
import jakarta.transaction.UserTransaction;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the policy REFUSE stops, and what it lets through, with ActiveMQ Artemis. */
class RefusedMessagesTest {

    private static BrokerInMemory broker;

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.REFUSE));
    private final UserTransaction tx = nemcon.userTransaction();
    private final NemconConnectionFactory jobs = NemconConnectionFactory.builder(nemcon, "jobs")
            .broker(broker.factory())
            .build();

    @BeforeAll
    static void start() throws Exception {
        broker = new BrokerInMemory();
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
    }

    @AfterEach
    void close() {
        jobs.close();
        nemcon.close();
    }

    private void assertRefusedAndRolledBack(RiskKind kind, ThrowingCallable work) throws Exception {
        assertThatThrownBy(work).hasStackTraceContaining("refused risk " + kind.id());
        // Spring would roll back without an exception if the mark were the application's own.
        assertThat(TransactionControl.of(nemcon.transactionManager().getTransaction())
                        .isMarkedByApplication())
                .isFalse();
        assertThatExceptionOfType(RollbackException.class).isThrownBy(tx::commit);
        assertThat(nemcon.risks().list()).extracting(Risk::kind).containsExactly(kind);
    }

    @Test
    void aSessionFromBeforeTheTransactionSendsNothingDuringIt() throws Exception {
        try (JMSContext early = jobs.createContext()) {
            Queue queue = early.createQueue("early");
            early.createProducer().send(queue, "before");
            tx.begin();

            assertRefusedAndRolledBack(
                    RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                    () -> early.createProducer().send(queue, "during"));
        }

        assertThat(Messages.receive(jobs, "early")).isEqualTo("before");
        assertThat(Messages.receive(jobs, "early")).isNull();
    }

    @Test
    void aConsumerFromBeforeTheTransactionTakesNoMessageDuringIt() throws Exception {
        Messages.send(jobs, "kept", "an order");
        try (JMSContext early = jobs.createContext();
                JMSConsumer consumer = early.createConsumer(early.createQueue("kept"))) {
            tx.begin();

            assertRefusedAndRolledBack(RiskKind.LISTENER_OUTSIDE_TRANSACTION, consumer::receiveNoWait);
        }

        assertThat(Messages.receive(jobs, "kept")).isEqualTo("an order");
    }

    @Test
    void aSubscriptionThatWouldEndWithItsTransactionIsRefused() throws Exception {
        tx.begin();
        try (JMSContext context = jobs.createContext()) {
            assertRefusedAndRolledBack(
                    RiskKind.CONSUMER_PER_TRANSACTION, () -> context.createConsumer(context.createTopic("news")));
        }
    }

    @Test
    void aMessageOfAGroupIsRefusedOnceAndThenStaysInItsQueue() throws Exception {
        try (JMSContext context = jobs.createContext()) {
            context.createProducer().setProperty("JMSXGroupID", "anna").send(context.createQueue("grouped"), "first");
        }

        for (int attempt = 0; attempt < 12; attempt++) { // Artemis gives a message up after ten.
            tx.begin();
            try (JMSContext context = jobs.createContext()) {
                assertRefusedAndRolledBack(
                        RiskKind.CONSUMER_PER_TRANSACTION,
                        () -> context.createConsumer(context.createQueue("grouped"))
                                .receive(30_000));
            }
        }

        assertThat(Messages.receive(jobs, "grouped")).isEqualTo("first");
    }

    @Test
    @SuppressWarnings("try") // the scope only has to be closed
    void aThreadWhoseWritesAreRefusedSendsNoMessageWithOrWithoutATransaction() throws Exception {
        WriteChecks writes = RiskRegistry.of(nemcon.risks()).writes();
        try (WriteChecks.Scope request = writes.suspect(RiskKind.UNJOINED_REQUEST, "/orders", "It was not joined")) {
            assertThatThrownBy(() -> Messages.send(jobs, "unjoined", "alone"))
                    .hasStackTraceContaining("refused risk unjoined-request");
            tx.begin();
            assertRefusedAndRolledBack(RiskKind.UNJOINED_REQUEST, () -> Messages.send(jobs, "unjoined", "inside"));
        }

        assertThat(Messages.receive(jobs, "unjoined")).isNull();
    }

    @Test
    void aThreadThatHoldsALockSendsOnlyInATransaction() throws Exception {
        nemcon.locks().lock("mailer").lock();
        assertThatThrownBy(() -> Messages.send(jobs, "locked", "alone"))
                .hasStackTraceContaining("refused risk connection-outside-transaction");
        tx.begin();
        Messages.send(jobs, "locked", "guarded");
        tx.commit();

        assertThat(Messages.receive(jobs, "locked")).isEqualTo("guarded");
    }

    @Test
    void ordinaryUseInsideOutsideAndAfterTransactionsIsNoRisk() throws Exception {
        try (JMSContext listener = jobs.forListeners().createContext();
                JMSConsumer subscriber = listener.createConsumer(listener.createTopic("prices"))) {
            tx.begin();
            assertThat(subscriber.receiveNoWait()).isNull();
            Messages.send(jobs, "fine", "inside");
            Transaction suspended = nemcon.transactionManager().suspend();
            Messages.send(jobs, "fine", "beside");
            nemcon.transactionManager().resume(suspended);
            tx.commit();
        }
        Messages.send(jobs, "fine", "after");

        assertThat(Stream.generate(() -> Messages.receive(jobs, "fine")).limit(3))
                .containsExactlyInAnyOrder("inside", "beside", "after");
        assertThat(nemcon.risks().list()).isEmpty();
    }
}
