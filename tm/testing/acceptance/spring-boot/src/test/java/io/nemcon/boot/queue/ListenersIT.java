package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.api.core.ActiveMQNotConnectedException;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.support.destination.DestinationResolver;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** A listener writes one row for each message, whatever it listens to, and although some of its attempts fail. */
class ListenersIT {

    private static final String URL = "vm://78";
    private static final String PRICES = "prices";
    private static final String TOPIC = "spring.jms.pub-sub-domain=true";
    private static final String DURABLE = "spring.jms.subscription-durable=true";
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final List<Integer> SENT = IntStream.range(0, 40).boxed().toList();

    /** The first attempt for this message throws. */
    private static final int THROWS = 3;

    /** The first attempt for this message returns, and then its transaction can't commit. */
    private static final int ROLLS_BACK = 7;

    static class Prices {

        private final JdbcTemplate database;
        private final Set<Integer> tried = ConcurrentHashMap.newKeySet();
        private final boolean atomic;

        Prices(JdbcTemplate database, boolean atomic) {
            this.database = database;
            this.atomic = atomic;
        }

        @Transactional
        @JmsListener(destination = PRICES)
        public void changed(int number) {
            database.update("INSERT INTO ordered(number) VALUES (?)", number);
            if (number == THROWS && tried.add(number)) {
                throw new IllegalStateException("the first attempt fails");
            }
            if (atomic && number == ROLLS_BACK && tried.add(number)) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
        }
    }

    @EnableAutoConfiguration
    static class Shop {

        @Bean
        Prices prices(JdbcTemplate database, ConnectionFactory broker) {
            return new Prices(database, !(broker instanceof CachingConnectionFactory));
        }
    }

    static class BrokerWithoutXa {

        @Bean
        CachingConnectionFactory broker() {
            return new CachingConnectionFactory(new ActiveMQConnectionFactory(URL));
        }
    }

    static class OnlyTopics {

        @Bean
        DestinationResolver destinations() {
            return (session, name, topic) -> session.createTopic(name);
        }
    }

    private final EmbeddedActiveMQ broker = new EmbeddedActiveMQ();

    @BeforeEach
    void startBroker() throws Exception {
        broker.setConfiguration(new ConfigurationImpl()
                        .setSecurityEnabled(false)
                        .setPersistenceEnabled(false)
                        .setJMXManagementEnabled(false)
                        .addAcceptorConfiguration("vm", URL))
                .start();
    }

    @AfterEach
    void stopBroker() throws Exception {
        broker.stop();
    }

    private ConfigurableApplicationContext start(List<Class<?>> sources, String... properties) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .profiles("queue")
                .properties("nemcon.in-memory=true", "spring.artemis.mode=native", "spring.artemis.broker-url=" + URL)
                .properties(properties)
                .run("--spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());
        await().atMost(SOON).until(() -> consumers() > 0);
        return application;
    }

    private int consumers() {
        return broker.getActiveMQServer().getSessions().stream()
                .mapToInt(session -> session.getServerConsumers().size())
                .sum();
    }

    private static void send(boolean topic) {
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(URL);
                JMSContext context = factory.createContext()) {
            for (int number : SENT) {
                context.createProducer()
                        .send(topic ? context.createTopic(PRICES) : context.createQueue(PRICES), "" + number);
            }
        }
    }

    private static void awaitRows(ConfigurableApplicationContext application) {
        JdbcTemplate database = application.getBean(JdbcTemplate.class);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                database.queryForList("SELECT number FROM ordered ORDER BY number", Integer.class))
                        .isEqualTo(SENT));
    }

    @Test
    void aListenerOnATopicHearsEveryMessage() {
        try (ConfigurableApplicationContext application = start(List.of(Shop.class), TOPIC)) {
            send(true);

            awaitRows(application);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.jms.client-id=shop", "spring.artemis.broker-url=" + URL + "?clientID=shop"})
    void aDurableListenerHearsWhatWasSentWhileItWasStopped(String clientId) {
        try (ConfigurableApplicationContext application = start(List.of(Shop.class), TOPIC, DURABLE, clientId)) {
            JmsListenerEndpointRegistry listeners = application.getBean(JmsListenerEndpointRegistry.class);
            listeners.stop();
            await().atMost(SOON).until(() -> consumers() == 0);
            send(true);
            listeners.start();

            awaitRows(application);
        }
    }

    @Test
    void aDurableListenerSubscribesAgainAfterItsConnectionBroke() {
        try (ConfigurableApplicationContext application =
                start(List.of(Shop.class), TOPIC, DURABLE, "spring.jms.client-id=shop")) {
            broker.getActiveMQServer()
                    .getRemotingService()
                    .getConnections()
                    .forEach(connection -> connection.fail(new ActiveMQNotConnectedException("the network broke")));
            send(true);

            awaitRows(application);
        }
    }

    @Test
    void aListenerOfABrokerWithoutXaHearsATopicThatItsResolverReturns() {
        try (ConfigurableApplicationContext application =
                start(List.of(BrokerWithoutXa.class, OnlyTopics.class, Shop.class))) {
            send(true);

            awaitRows(application);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListenerOfABrokerWithoutXaLosesNoMessage(boolean topic) {
        try (ConfigurableApplicationContext application =
                start(List.of(BrokerWithoutXa.class, Shop.class), "spring.jms.pub-sub-domain=" + topic)) {
            send(topic);

            awaitRows(application);
        }
    }
}
