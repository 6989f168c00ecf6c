package io.nemcon.spring.boot.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONSUMER;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_NONE;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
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
            assertThat(context.getBean(Nemcon.class).risks().list())
                    .singleElement()
                    .satisfies(risk -> {
                        assertThat(risk.kind()).isEqualTo(RiskKind.CONSUMER_PER_TRANSACTION);
                        assertThat(risk.detail()).contains("The listener wrapped creates a consumer for each message");
                    });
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
    void aListenerWithoutAManagerIsReportedWhereManagersJoin() {
        runner.withUserConfiguration(OwnManager.class)
                .withPropertyValues("nemcon.transaction-managers=join")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(context.getBean(Nemcon.class).risks().list())
                            .filteredOn(risk -> risk.kind() == RiskKind.LISTENER_OUTSIDE_TRANSACTION)
                            .singleElement()
                            .satisfies(risk -> assertThat(risk.detail())
                                    .contains("The listener shipping receives outside of transactions"));
                });
    }

    static class OtherBroker {
        @Bean
        DefaultMessageListenerContainer other(PlatformTransactionManager manager) {
            return Containers.container(mock(ConnectionFactory.class), manager, container -> {});
        }
    }

    @Test
    void aListenerWhoseFactoryMayBeAnotherBrokersIsListedAsNotChecked() {
        runner.withUserConfiguration(OtherBroker.class)
                .run(context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::key, Risk::status)
                        .contains(tuple("listener-outside-transaction:orders", Risk.Status.NOT_CHECKED)));
    }

    static class Shipping {
        @JmsListener(id = "shipping", destination = "orders")
        void ship(String order) {}
    }

    record Sender(ConnectionFactory connections) {}

    @EnableJms
    static class LazyBeans {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(XAConnectionFactory broker) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory((ConnectionFactory) broker);
            factory.setAutoStartup(false);
            return factory;
        }

        @Bean
        @Lazy
        Shipping shipping() {
            return new Shipping();
        }

        @Bean
        @Lazy
        ConnectionFactory plain() {
            return mock(ConnectionFactory.class);
        }

        @Bean
        @Lazy
        Sender sender(@Qualifier("plain") ConnectionFactory plain) {
            return new Sender(plain);
        }
    }

    @Test
    void theListenerOfALazyBeanIsRefusedWhenThatBeanIsCreated() {
        runner.withUserConfiguration(LazyBeans.class)
                .withPropertyValues("nemcon.risks=refuse")
                .run(context -> {
                    assertThatThrownBy(() -> context.getBean(Shipping.class))
                            .hasStackTraceContaining("refused risk listener-outside-transaction:orders");
                    assertThat(context.getBean(JmsListenerEndpointRegistry.class)
                                    .getListenerContainers())
                            .noneMatch(container -> container.isRunning());
                });
    }

    @Test
    void aFactoryWithoutXaIsListedWhenALazyBeanGetsIt() {
        runner.withUserConfiguration(LazyBeans.class).run(context -> {
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
            context.getBean(Sender.class);
            assertThat(context.getBean(Nemcon.class).risks().list())
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple("broker-without-xa:plain", Risk.Status.NOT_CHECKED));
        });
    }
}
