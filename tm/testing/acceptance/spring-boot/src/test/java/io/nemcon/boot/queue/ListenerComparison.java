package io.nemcon.boot.queue;

import static io.nemcon.boot.queue.ListeningApplication.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_NONE;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.nemcon.boot.queue.ListeningApplication.Setup;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Listeners behave with the starter as they do with Spring alone. Each subclass runs these tests on one broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ListenerComparison {

    private static final List<Integer> SENT = IntStream.range(0, 20).boxed().toList();
    private static final Consumer<DefaultMessageListenerContainer> DEFAULTS = container -> {};
    private static final Consumer<DefaultMessageListenerContainer> FOUR_THREADS =
            container -> container.setConcurrency("4-4");

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @EnumSource(names = {"SPRING_ALONE", "STARTER"})
    @interface WithAndWithoutStarter {}

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @EnumSource
    @interface InEverySetup {}

    private final Map<Setup, ListeningApplication> applications = new EnumMap<>(Setup.class);
    private Broker broker;
    private ListeningApplication app;

    /** The name of this test's destination. */
    private String name;

    abstract Broker newBroker(Path folder) throws IOException;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws Exception {
        broker = newBroker(folder);
        broker.start();
    }

    @AfterAll
    void stopBroker() throws Exception {
        applications.values().forEach(ListeningApplication::close);
        broker.stop();
    }

    @BeforeEach
    void chooseName() {
        name = "test-" + UUID.randomUUID();
    }

    @AfterEach
    void stopListeners() {
        app.reset();
    }

    private void use(Setup setup) {
        app = applications.computeIfAbsent(setup, key -> new ListeningApplication(broker, key));
    }

    private static ConditionFactory soon() {
        return await().atMost(SOON).pollInterval(Duration.ofMillis(10));
    }

    private static int numberOf(Message message) {
        try {
            return message.getIntProperty("number");
        } catch (JMSException unreadable) {
            throw JmsUtils.convertJmsAccessException(unreadable);
        }
    }

    /** Returns a {@code @Transactional} listener that inserts a row for its message, and then does more work. */
    private static MessageListener inserting(ListeningApplication in, IntConsumer work) {
        return message -> in.transactional(PROPAGATION_REQUIRED).executeWithoutResult(status -> {
            in.database.update("INSERT INTO handled(number) VALUES (?)", numberOf(message));
            work.accept(numberOf(message));
        });
    }

    private MessageListener inserting() {
        return inserting(app, number -> {});
    }

    private static int accountOf(int number) {
        return number / 5 % 2;
    }

    private enum To {
        QUEUE,
        GROUPS,
        TOPIC
    }

    private void send(To to, List<Integer> numbers) throws JMSException {
        try (Connection connection = broker.client().createConnection();
                Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            Destination destination = to == To.TOPIC ? session.createTopic(name) : session.createQueue(name);
            MessageProducer producer = session.createProducer(destination);
            for (int number : numbers) {
                Message message = session.createTextMessage(name);
                message.setIntProperty("number", number);
                message.setStringProperty("test", name);
                if (to == To.GROUPS) {
                    message.setStringProperty("JMSXGroupID", "account-" + accountOf(number));
                }
                producer.send(message);
            }
        }
    }

    /** Returns a client that is no part of the application. */
    private JmsTemplate outsider() {
        JmsTemplate template = new JmsTemplate(broker.client());
        template.setReceiveTimeout(SOON.toMillis());
        return template;
    }

    private Message deadLetter() {
        return outsider().receiveSelected(Broker.DEAD_LETTERS, "test = '" + name + "'");
    }

    private void awaitInOrder(List<Integer> numbers) {
        soon().until(() -> app.handled().size() >= numbers.size());
        assertThat(app.handled()).isEqualTo(numbers);
    }

    private static void waitFor(CompletableFuture<?> event) {
        event.orTimeout(SOON.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    @WithAndWithoutStarter
    void oneThreadHandlesAQueueInOrderAlthoughAnAttemptFails(Setup setup) throws Exception {
        use(setup);
        AtomicBoolean failed = new AtomicBoolean();
        app.listen(name, DEFAULTS, inserting(app, number -> {
            if (number == 3 && !failed.getAndSet(true)) {
                throw new IllegalStateException("the first attempt fails");
            }
        }));
        send(To.QUEUE, SENT);

        awaitInOrder(SENT);
    }

    /** Reads and writes the balance without a lock, which is right only if a group has one transaction at a time. */
    private void bookInGroups(Consumer<DefaultMessageListenerContainer> settings) throws JMSException {
        app.database.execute("INSERT INTO account VALUES (0, 0), (1, 0)");
        app.listen(name, settings, inserting(app, number -> {
            int account = accountOf(number);
            int balance = app.database.queryForObject("SELECT balance FROM account WHERE id = ?", int.class, account);
            app.database.update("UPDATE account SET balance = ? WHERE id = ?", balance + 1, account);
        }));
        send(To.GROUPS, SENT);

        soon().until(() -> app.handled().size() >= SENT.size());
        assertThat(app.database.queryForList("SELECT balance FROM account", Integer.class))
                .containsExactly(10, 10);
    }

    @InEverySetup
    void theMessagesOfAGroupAreHandledOneAfterTheOther(Setup setup) throws Exception {
        use(setup);

        bookInGroups(FOUR_THREADS);

        assertThat(app.handled()).filteredOn(number -> accountOf(number) == 0).isSorted();
        assertThat(app.handled()).filteredOn(number -> accountOf(number) == 1).isSorted();
    }

    @WithAndWithoutStarter
    void aGroupHasOneTransactionAtATimeAlsoIfNoConsumerIsCached(Setup setup) throws Exception {
        use(setup);
        name = ListeningApplication.UNCACHED_GROUPS;

        bookInGroups(FOUR_THREADS.andThen(container -> container.setCacheLevel(CACHE_NONE)));
    }

    @WithAndWithoutStarter
    void anExclusiveConsumerGetsAllMessages(Setup setup) throws Exception {
        use(setup);
        name = Broker.EXCLUSIVE + name;
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        app.listen(name, FOUR_THREADS, inserting(app, number -> threads.add(Thread.currentThread())));
        send(To.QUEUE, SENT);

        awaitInOrder(SENT);
        assertThat(threads).hasSize(1);
    }

    @WithAndWithoutStarter
    void aSelectorLeavesTheOtherMessagesInTheQueue(Setup setup) throws Exception {
        use(setup);
        app.listen(name, container -> container.setMessageSelector("number >= 10"), inserting());
        send(To.QUEUE, SENT);

        awaitInOrder(SENT.subList(10, 20));
        assertThat(numberOf(outsider().receive(name))).isZero();
    }

    /** A slow machine can only lengthen the pauses. */
    @InEverySetup
    void aFailingMessageIsRedeliveredAfterTheDelayAndThenBecomesADeadLetter(Setup setup) throws Exception {
        use(setup);
        name = Broker.DELAYED_REDELIVERY + name;
        List<Long> attemptsMs = new CopyOnWriteArrayList<>();
        app.listen(name, DEFAULTS, inserting(app, number -> {
            attemptsMs.add(System.currentTimeMillis());
            throw new IllegalStateException("every attempt fails");
        }));
        send(To.QUEUE, List.of(1));

        assertThat(deadLetter()).isNotNull();
        assertThat(attemptsMs).hasSize(Broker.DELIVERIES);
        for (int i = 1; i < attemptsMs.size(); i++) {
            assertThat(attemptsMs.get(i) - attemptsMs.get(i - 1))
                    .isGreaterThanOrEqualTo(Broker.REDELIVERY_DELAY.toMillis());
        }
        assertThat(app.handled()).isEmpty();
    }

    @InEverySetup
    void aFailedCommitBringsTheMessageAgainAndWithXaUndoesWhatWasSent(Setup setup) throws Exception {
        use(setup);
        AtomicBoolean failed = new AtomicBoolean();
        app.listen(name, DEFAULTS, inserting(app, number -> {
            boolean fails = !failed.getAndSet(true);
            app.messages.convertAndSend(name + "-out", fails ? "rolled back" : "committed");
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (fails) {
                        throw new IllegalStateException("the first commit fails");
                    }
                }
            });
        }));
        send(To.QUEUE, List.of(1));

        awaitInOrder(List.of(1));
        assertThat(outsider().receiveAndConvert(name + "-out"))
                .isEqualTo(setup.isAtomic() ? "committed" : "rolled back");
    }

    @WithAndWithoutStarter
    void instancesShareAQueueAsItsPrefetchAllows(Setup setup) throws Exception {
        use(setup);
        try (ListeningApplication other = new ListeningApplication(broker, setup)) {
            try {
                withoutPrefetchABusyInstanceHoldsOnlyItsOwnMessage(other);
                app.reset();
                other.reset();
                chooseName();
                anInstanceThatStopsGivesBackWhatItHasPrefetched(other);
            } finally {
                other.reset();
            }
        }
    }

    private void withoutPrefetchABusyInstanceHoldsOnlyItsOwnMessage(ListeningApplication other) throws JMSException {
        name = Broker.WITHOUT_PREFETCH + name;
        Pause pause = new Pause(0);
        other.listen(name, DEFAULTS, inserting(other, pause));
        send(To.QUEUE, SENT);
        waitFor(pause.reached);
        app.listen(name, DEFAULTS, inserting());

        awaitInOrder(SENT.subList(1, 20));
        pause.over.complete(null);
        soon().until(() -> other.handled().equals(List.of(0)));
    }

    private void anInstanceThatStopsGivesBackWhatItHasPrefetched(ListeningApplication other) throws JMSException {
        Pause pause = new Pause(0);
        DefaultMessageListenerContainer stopping = other.listen(name, DEFAULTS, inserting(other, pause));
        send(To.QUEUE, SENT);
        waitFor(pause.reached);
        app.listen(name, DEFAULTS, inserting());
        stopping.stop();
        pause.over.complete(null);

        soon().untilAsserted(() -> assertThat(app.handled()).containsExactlyInAnyOrderElementsOf(SENT.subList(1, 20)));
        assertThat(other.handled()).containsExactly(0);
    }

    /** Holds a listener inside its transaction for one message. */
    private record Pause(int number, CompletableFuture<Void> reached, CompletableFuture<Void> over)
            implements IntConsumer {

        Pause(int number) {
            this(number, new CompletableFuture<>(), new CompletableFuture<>());
        }

        @Override
        public void accept(int received) {
            if (received == number) {
                reached.complete(null);
                waitFor(over);
            }
        }
    }

    @WithAndWithoutStarter
    void aContainerAddsThreadsUnderLoadAndEndsThemWhenIdle(Setup setup) throws Exception {
        use(setup);
        name = Broker.WITHOUT_PREFETCH + name;
        Pause pause = new Pause(0);
        DefaultMessageListenerContainer container = app.listen(
                name,
                settings -> {
                    settings.setConcurrency("1-3");
                    settings.setIdleReceivesPerTaskLimit(1);
                },
                inserting(app, pause));
        send(To.QUEUE, SENT);

        soon().until(() -> app.handled().size() == SENT.size() - 1);
        pause.over.complete(null);
        soon().until(() -> container.getScheduledConsumerCount() == 1);
        send(To.QUEUE, List.of(20));
        soon().untilAsserted(() -> assertThat(app.handled()).hasSize(21).doesNotHaveDuplicates());
    }

    @WithAndWithoutStarter
    void aPlainSubscriptionMissesNothingBetweenTwoMessages(Setup setup) throws Exception {
        use(setup);
        DefaultMessageListenerContainer container =
                app.listen(name, settings -> settings.setPubSubDomain(true), inserting());
        soon().until(container::isRegisteredWithDestination);
        send(To.TOPIC, SENT);

        awaitInOrder(SENT);
    }

    @WithAndWithoutStarter
    void aDurableSubscriptionKeepsMessagesWhileItsListenerIsStopped(Setup setup) throws Exception {
        use(setup);
        Consumer<DefaultMessageListenerContainer> durable = settings -> {
            settings.setClientId(name);
            settings.setDurableSubscriptionName("prices");
            settings.setPubSubDomain(true);
        };
        DefaultMessageListenerContainer first = app.listen(name, durable, inserting());
        soon().until(first::isRegisteredWithDestination);
        first.shutdown();
        send(To.TOPIC, SENT);
        app.listen(name, durable, inserting());

        awaitInOrder(SENT);
    }

    public static class Greeter {

        public String handleMessage(String person) {
            return "hello " + person;
        }
    }

    @WithAndWithoutStarter
    void aListenersReturnValueIsTheReplyToARequest(Setup setup) throws Exception {
        use(setup);
        app.listen(name, DEFAULTS, new MessageListenerAdapter(new Greeter()));
        JmsTemplate requests = new JmsTemplate(app.messages.getConnectionFactory());
        requests.setReceiveTimeout(SOON.toMillis());

        for (String person : List.of("Ann", "Bob")) {
            Message reply = app.transactional(PROPAGATION_NOT_SUPPORTED)
                    .execute(status -> requests.sendAndReceive(name, session -> session.createTextMessage(person)));

            assertThat(reply.getBody(String.class)).isEqualTo("hello " + person);
        }
    }

    /** Returns a listener without {@code @Transactional} that catches the failure of a method which has it. */
    private MessageListener catchingAFailureOf(int propagation) {
        return message -> {
            try {
                app.transactional(propagation).executeWithoutResult(status -> {
                    app.database.update("INSERT INTO handled(number) VALUES (-1)");
                    throw new IllegalArgumentException("the inner method fails");
                });
            } catch (IllegalArgumentException expected) {
                inserting().onMessage(message);
            }
        };
    }

    @WithAndWithoutStarter
    void aListenerMayCatchTheFailureOfANewTransaction(Setup setup) throws Exception {
        use(setup);
        app.listen(name, DEFAULTS, catchingAFailureOf(PROPAGATION_REQUIRES_NEW));
        send(To.QUEUE, List.of(1, 2));

        awaitInOrder(List.of(1, 2));
    }

    /** This is a difference: with the starter, the inner method takes part in the transaction of the message. */
    @WithAndWithoutStarter
    void aCaughtFailureOfAnInnerMethodIsHarmlessOrReportedWithItsRemedy(Setup setup) throws Exception {
        use(setup);
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        app.listen(name, container -> container.setErrorHandler(errors::add), catchingAFailureOf(PROPAGATION_REQUIRED));
        send(To.QUEUE, List.of(1));

        if (setup == Setup.SPRING_ALONE) {
            awaitInOrder(List.of(1));
            assertThat(errors).isEmpty();
        } else {
            assertThat(deadLetter()).isNotNull();
            assertThat(app.handled()).isEmpty();
            assertThat(errors.get(0)).hasMessageContaining("REQUIRES_NEW");
        }
    }

    @WithAndWithoutStarter
    void aListenerContinuesAfterTheBrokerRestartedDuringItsTransaction(Setup setup) throws Exception {
        use(setup);
        Pause pause = new Pause(10);
        app.listen(name, DEFAULTS, inserting(app, pause));
        send(To.QUEUE, SENT);
        waitFor(pause.reached);
        broker.stop();
        broker.start();
        pause.over.complete(null);

        List<Integer> expected = new ArrayList<>(SENT);
        if (!setup.isAtomic()) {
            expected.add(10, 10); // its row has committed, but the broker has not seen the acknowledgement
        }
        awaitInOrder(expected);
    }

    @WithAndWithoutStarter
    void listenersThatShutDownUnderLoadLoseAndRepeatNothing(Setup setup) throws Exception {
        use(setup);
        List<Integer> many = IntStream.range(0, 60).boxed().toList();
        Pause pause = new Pause(10);
        DefaultMessageListenerContainer container = app.listen(name, FOUR_THREADS, inserting(app, pause));
        send(To.QUEUE, many);
        waitFor(pause.reached);
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        container.stop(() -> stopped.complete(null));
        pause.over.complete(null);
        waitFor(stopped);
        container.shutdown();
        assertThat(app.handled()).contains(10);
        app.listen(name, FOUR_THREADS, inserting());

        soon().untilAsserted(() -> assertThat(app.handled()).containsExactlyInAnyOrderElementsOf(many));
    }
}
