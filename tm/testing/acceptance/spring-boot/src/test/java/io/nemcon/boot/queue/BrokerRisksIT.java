package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.jms.JmsTransactionsAutoConfiguration;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/** A factory of ActiveMQ Classic without XA works as it does without Nemcon, and is no risk. */
class BrokerRisksIT {

    private static Broker broker;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class, JmsTransactionsAutoConfiguration.class, bootsJmsConfiguration()))
            .withPropertyValues("nemcon.in-memory=true", "spring.jms.template.receive-timeout=200ms");

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new Broker.Classic(folder);
        broker.start();
    }

    @AfterAll
    static void stop() throws Exception {
        broker.stop();
    }

    /** Spring Boot 4 has it in another package. */
    private static Class<?> bootsJmsConfiguration() {
        String inBoot4 = "org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration";
        return ClassUtils.resolveClassName(
                ClassUtils.isPresent(inBoot4, null)
                        ? inBoot4
                        : "org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration",
                null);
    }

    private ApplicationContextRunner withoutXa() {
        return application.withBean(
                "broker", ConnectionFactory.class, () -> new CachingConnectionFactory(broker.client()));
    }

    private ApplicationContextRunner withXa() {
        return application.withBean(
                "broker", ActiveMQXAConnectionFactory.class, () -> new ActiveMQXAConnectionFactory(broker.url));
    }

    private static void inTransaction(ApplicationContext context, Runnable work) {
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(tx -> work.run());
    }

    private static List<Risk> risksOf(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }

    @Test
    void aTemplateWithoutXaSendsInATransaction() {
        withoutXa().run(context -> {
            JmsTemplate template = context.getBean(JmsTemplate.class);

            inTransaction(context, () -> template.convertAndSend("direct", "an order"));

            template.setReceiveTimeout(30_000);
            assertThat(template.receiveAndConvert("direct")).isEqualTo("an order");
            assertThat(risksOf(context)).isEmpty();
        });
    }

    static class WrappedTemplate {

        @Bean
        JmsTemplate jmsTemplate(ConnectionFactory broker) {
            return new JmsTemplate(new SingleConnectionFactory(broker));
        }
    }

    @Test
    void aWrapperAroundAFactoryWithXaIsNoRisk() {
        withXa().withUserConfiguration(WrappedTemplate.class).run(context -> {
            inTransaction(context, () -> context.getBean(JmsTemplate.class).convertAndSend("wrapped", "an order"));

            assertThat(risksOf(context)).isEmpty();
        });
    }

    static class Shipping {

        @JmsListener(destination = "shipments")
        void ship(String order) {}
    }

    @Test
    void aListenerStartsWithAndWithoutXa() {
        withoutXa()
                .withBean(Shipping.class)
                .run(context -> assertThat(risksOf(context)).isEmpty());
        withXa().withBean(Shipping.class)
                .run(context -> assertThat(risksOf(context)).isEmpty());
    }
}
