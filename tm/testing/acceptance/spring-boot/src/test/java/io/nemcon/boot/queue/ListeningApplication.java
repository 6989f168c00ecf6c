package io.nemcon.boot.queue;

import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A Spring Boot application with a database and a broker, to which a test adds listeners. */
final class ListeningApplication implements AutoCloseable {

    static final Duration SOON = Duration.ofMinutes(1);

    /** The only queue whose message groups may be received with a consumer for each transaction. */
    static final String UNCACHED_GROUPS = "uncached-groups";

    enum Setup {
        SPRING_ALONE,
        STARTER,
        /** The application declares a connection factory that has no XA. */
        STARTER_WITHOUT_XA,
        /** The application gives its listeners a transaction manager of its own, which joins. */
        STARTER_WITH_JOIN;

        boolean isAtomic() {
            return this == STARTER || this == STARTER_WITH_JOIN;
        }
    }

    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
            })
    static class Plain {}

    static class OwnManager {

        @Bean
        JdbcTransactionManager transactionManager(DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(
                ConnectionFactory broker, JdbcTransactionManager transactions) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(broker);
            factory.setTransactionManager(transactions);
            return factory;
        }
    }

    final JdbcTemplate database;
    final JmsTemplate messages;
    private final ConfigurableApplicationContext context;
    private final List<DefaultMessageListenerContainer> containers = new ArrayList<>();

    ListeningApplication(Broker broker, Setup setup) {
        SpringApplicationBuilder builder = new SpringApplicationBuilder(Plain.class)
                .bannerMode(Banner.Mode.OFF)
                .properties(broker.properties().toArray(String[]::new))
                .properties(
                        "nemcon.enabled=" + (setup != Setup.SPRING_ALONE),
                        "nemcon.in-memory=true",
                        "nemcon.accepted-risks=consumer-per-transaction:application-jms:" + UNCACHED_GROUPS,
                        "spring.main.lazy-initialization=true",
                        "spring.flyway.enabled=false",
                        "spring.liquibase.enabled=false",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.jms.listener.receive-timeout=100ms",
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());
        if (setup == Setup.STARTER_WITHOUT_XA) {
            builder.initializers((GenericApplicationContext beans) -> beans.registerBean(
                    CachingConnectionFactory.class, () -> new CachingConnectionFactory(broker.client())));
        } else if (setup == Setup.STARTER_WITH_JOIN) {
            builder.sources(OwnManager.class).properties("nemcon.transaction-managers=join");
        }
        context = builder.run();
        database = context.getBean(JdbcTemplate.class);
        messages = context.getBean(JmsTemplate.class);
        database.execute("CREATE TABLE handled(id INT AUTO_INCREMENT PRIMARY KEY, number INT)");
        database.execute("CREATE TABLE account(id INT PRIMARY KEY, balance INT)");
    }

    /** Returns what stands for a {@code @Transactional} method with this propagation. */
    TransactionTemplate transactional(int propagation) {
        TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        template.setPropagationBehavior(propagation);
        return template;
    }

    /** Starts a container of the factory that {@code @JmsListener} uses, and waits until its threads are running. */
    DefaultMessageListenerContainer listen(
            String destination, Consumer<DefaultMessageListenerContainer> settings, Object listener) {
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setId(destination);
        endpoint.setDestination(destination);
        endpoint.setMessageListener(message -> {});
        DefaultMessageListenerContainer container =
                context.getBean(DefaultJmsListenerContainerFactory.class).createListenerContainer(endpoint);
        container.setMessageListener(listener);
        container.setReceiveTimeout(100);
        container.setRecoveryInterval(100);
        settings.accept(container);
        containers.add(container);
        container.afterPropertiesSet();
        container.start();
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> container.getActiveConsumerCount() >= container.getConcurrentConsumers());
        return container;
    }

    /** Returns the numbers of the committed rows, in the order in which they were inserted. */
    List<Integer> handled() {
        return database.queryForList("SELECT number FROM handled ORDER BY id", Integer.class);
    }

    /** Ends the listeners, and deletes their rows. */
    void reset() {
        containers.forEach(DefaultMessageListenerContainer::stop);
        containers.forEach(DefaultMessageListenerContainer::shutdown);
        containers.clear();
        database.execute("DELETE FROM handled; DELETE FROM account");
    }

    @Override
    public void close() {
        context.close();
    }
}
