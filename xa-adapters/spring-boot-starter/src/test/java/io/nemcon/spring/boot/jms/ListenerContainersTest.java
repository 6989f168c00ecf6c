package io.nemcon.spring.boot.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONSUMER;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_NONE;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;

/** The settings of containers that do not come from Spring Boot's factory. None of them is started. */
class ListenerContainersTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(NemconAutoConfiguration.class, JmsTransactionsAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true")
            .withBean("broker", XAConnectionFactory.class, () -> mock(XAConnectionFactory.class));

    static class Containers {

        private static DefaultMessageListenerContainer container(
                Object broker, PlatformTransactionManager manager, Consumer<DefaultMessageListenerContainer> settings) {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory((ConnectionFactory) broker);
            container.setTransactionManager(manager);
            container.setDestinationName("orders");
            container.setAutoStartup(false);
            settings.accept(container);
            return container;
        }

        @Bean
        DefaultMessageListenerContainer plain(XAConnectionFactory broker, PlatformTransactionManager manager) {
            return container(broker, manager, container -> {});
        }

        @Bean
        DefaultMessageListenerContainer initialized(XAConnectionFactory broker, PlatformTransactionManager manager) {
            return container(broker, manager, DefaultMessageListenerContainer::afterPropertiesSet);
        }

        @Bean
        DefaultMessageListenerContainer uncached(XAConnectionFactory broker, PlatformTransactionManager manager) {
            return container(broker, manager, container -> container.setCacheLevel(CACHE_NONE));
        }

        @Bean
        DefaultMessageListenerContainer wrapped(XAConnectionFactory broker, PlatformTransactionManager manager) {
            return container(new SingleConnectionFactory((ConnectionFactory) broker), manager, container -> {});
        }
    }

    @Test
    void aContainerBeanKeepsItsConsumerUnlessItAsksNotToOrItsFactoryIsUnknown() {
        runner.withUserConfiguration(Containers.class).run(context -> {
            Map<String, DefaultMessageListenerContainer> containers =
                    context.getBeansOfType(DefaultMessageListenerContainer.class);

            assertThat(List.of("plain", "initialized")).map(containers::get).allSatisfy(container -> {
                assertThat(container.getCacheLevel()).isEqualTo(CACHE_CONSUMER);
                assertThat(container.getConnectionFactory()).asString().endsWith("forListeners()");
            });
            assertThat(List.of("uncached", "wrapped"))
                    .map(containers::get)
                    .allMatch(container -> container.getCacheLevel() == CACHE_NONE);
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
        });
    }

    @EnableJms
    static class OwnManager {

        @Bean
        DataSource orders() {
            return new DriverManagerDataSource("jdbc:h2:mem:listeners");
        }

        @Bean
        JdbcTransactionManager ordersManager(DataSource orders) {
            return new JdbcTransactionManager(orders);
        }

        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(XAConnectionFactory broker) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory((ConnectionFactory) broker);
            factory.setAutoStartup(false);
            return factory;
        }

        @JmsListener(id = "shipping", destination = "orders")
        void ship(String order) {}
    }

    @Test
    void aListenerWithoutAManagerReceivesAsItDoesWithoutNemcon() {
        runner.withUserConfiguration(OwnManager.class)
                .withPropertyValues("nemcon.transaction-managers=join")
                .run(context -> {
                    assertThat(context.getBean(JmsListenerEndpointRegistry.class)
                                    .getListenerContainer("shipping"))
                            .isInstanceOfSatisfying(
                                    DefaultMessageListenerContainer.class,
                                    container -> assertThat(container.getConnectionFactory())
                                            .isSameAs(context.getBean("broker")));
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
                });
    }
}
