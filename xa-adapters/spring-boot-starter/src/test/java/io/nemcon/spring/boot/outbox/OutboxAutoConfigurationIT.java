package io.nemcon.spring.boot.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class OutboxAutoConfigurationIT {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, OutboxAutoConfiguration.class))
            .withPropertyValues(
                    "nemcon.in-memory=true", "nemcon.datasource.orders.url=jdbc:h2:mem:outbox_boot;DB_CLOSE_DELAY=-1");

    private static void requireDelivery(ApplicationContextRunner application) {
        CompletableFuture<OutboxMessage> received = new CompletableFuture<>();
        application.withBean(OutboxTarget.class, () -> received::complete).run(context -> {
            Nemcon nemcon = context.getBean(Nemcon.class);
            DataSource orders = context.getBean("orders", DataSource.class);
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                    .executeWithoutResult(status -> send(nemcon, orders));

            assertThat(received.get(1, TimeUnit.MINUTES).text()).isEqualTo("hello");
        });
    }

    @Test
    void aTargetIsEnoughForMessagesToBeDelivered() {
        requireDelivery(application);
    }

    @Test
    void messagesAreDeliveredWithLazyInitialization() {
        requireDelivery(application.withInitializer(
                context -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())));
    }

    @Test
    void messagesAreDeliveredIfTheDataSourceIsWrappedAndDoesNotUnwrap() {
        requireDelivery(application.withInitializer(context -> context.getBeanFactory()
                .addBeanPostProcessor(new BeanPostProcessor() {
                    @Override
                    public Object postProcessAfterInitialization(Object bean, String name) {
                        return bean instanceof DataSource database ? new Opaque(database) : bean;
                    }
                })));
    }

    private static final class Opaque extends DelegatingDataSource {

        Opaque(DataSource database) {
            super(database);
        }

        @Override
        public boolean isWrapperFor(Class<?> type) {
            return false;
        }
    }

    @Test
    void healthAndMetersTellOfARefusedMessage() {
        application
                .withPropertyValues("nemcon.datasource.orders.url=jdbc:h2:mem:outbox_boot_refused")
                .withBean(SimpleMeterRegistry.class)
                .withBean(OutboxTarget.class, () -> message -> {
                    throw new IOException("no room");
                })
                .run(context -> {
                    context.getBean(Nemcon.class)
                            .outbox(context.getBean("orders", DataSource.class))
                            .alsoWithoutTransaction()
                            .send("orders", null, "hello");
                    HealthIndicator indicator = context.getBean("nemconOutboxHealthIndicator", HealthIndicator.class);
                    await().atMost(Duration.ofMinutes(1))
                            .until(() ->
                                    indicator.health().getStatus().getCode().equals("DEGRADED"));

                    assertThat(indicator.health().getDetails().get("orders"))
                            .asString()
                            .contains("could not be delivered, which blocks");
                    MeterRegistry meters = context.getBean(MeterRegistry.class);
                    assertThat(meters.get("nemcon.outbox.healthy").gauge().value())
                            .isZero();
                    assertThat(meters.get("nemcon.outbox.failing")
                                    .tag("resource", "orders")
                                    .gauge()
                                    .value())
                            .isOne();
                });
    }

    /** Counts how often it is closed. */
    private static final class Counting implements OutboxTarget {

        private final AtomicInteger closed = new AtomicInteger();

        @Override
        public void deliver(OutboxMessage message) {}

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    @Test
    void theTargetOfTwoDatabasesIsClosedOnceAfterBoth() {
        Counting target = new Counting();
        application
                .withPropertyValues("nemcon.datasource.stock.url=jdbc:h2:mem:outbox_boot_2")
                .withBean(OutboxTarget.class, () -> target)
                .run(context -> {
                    OutboxDeliveries deliveries = context.getBean(OutboxDeliveries.class);
                    assertThat(deliveries.health()).hasSize(2);
                    deliveries.close();
                    assertThat(target.closed).hasValue(0);
                });

        assertThat(target.closed).hasValue(1);
    }

    private static void send(Nemcon nemcon, DataSource orders) {
        try {
            nemcon.outbox(orders).send("orders", null, "hello");
        } catch (java.sql.SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void aTargetWithoutItsLibraryIsRefusedByName() {
        application
                .withPropertyValues("nemcon.outbox.target=kafka")
                .run(context ->
                        assertThat(context.getStartupFailure()).rootCause().hasMessageContaining("nemcon-kafka"));
    }

    static class EarlySender {

        @Bean
        String sent(Nemcon nemcon, DataSource orders) throws java.sql.SQLException {
            return nemcon.outbox(orders).alsoWithoutTransaction().send("orders", null, "hello");
        }
    }

    private static void requireOwner(ApplicationContextRunner application, String tag) {
        application
                .withPropertyValues("nemcon.datasource.orders.url=jdbc:h2:mem:outbox_boot_owner")
                .withUserConfiguration(EarlySender.class)
                .run(context -> assertThat(PlainSql.number(
                                context.getBean("orders", DataSource.class),
                                "SELECT COUNT(*) FROM PUBLIC.NEMCON_OUTBOX WHERE headers = '" + tag + "'"))
                        .isOne());
    }

    @Test
    void aMessageThatIsSentDuringTheStartBelongsToTheApplicationThatWillDeliverIt() {
        requireOwner(
                application.withBean(OutboxTarget.class, () -> message -> {
                    throw new IOException("no room");
                }),
                "owner:orders&application@&");
    }

    @Test
    void withoutATargetMessagesNameTheirSenderUnlessTheirOwnerIsSet() {
        requireOwner(application.withPropertyValues("spring.application.name=shop"), "sender:orders&shop@&");
        requireOwner(application.withPropertyValues("nemcon.outbox.owner=mailer"), "owner:mailer&");
    }

    @Test
    void theMessagesOfOtherOwnersAreDeliveredIfTheyAreListed() {
        CountDownLatch received = new CountDownLatch(2);
        application
                .withPropertyValues(
                        "nemcon.outbox.other-owners=shop,store",
                        "nemcon.outbox.concurrency=2",
                        "nemcon.outbox.adopt=false")
                .withBean(OutboxTarget.class, () -> message -> received.countDown())
                .run(context -> {
                    for (String owner : new String[] {"shop", "store"}) {
                        context.getBean(Nemcon.class)
                                .outbox(context.getBean("orders", DataSource.class))
                                .alsoWithoutTransaction()
                                .owner(owner)
                                .send("orders", null, "hello");
                    }
                    assertThat(received.await(1, TimeUnit.MINUTES)).isTrue();
                });
    }

    @Test
    void aConcurrencyOutOfRangeIsRefusedByName() {
        application
                .withPropertyValues("nemcon.outbox.concurrency=0")
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("nemcon.outbox.concurrency: the concurrency of an outbox must be"));
    }
}
