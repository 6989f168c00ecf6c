package io.nemcon.spring.boot.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.rabbitmq.client.Channel;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.connection.Connection;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's real templates, over a producer and a channel that count the messages which reach them. */
class DirectMessagesTest {
    private final AtomicInteger sent = new AtomicInteger();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
            .withBean("kafka", KafkaTemplate.class, this::kafka)
            .withBean("rabbit", RabbitTemplate.class, this::rabbit)
            .withPropertyValues("nemcon.in-memory=true", "nemcon.risks=refuse");

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "rabbit"})
    void aMessageInATransactionIsRefusedAndKeepsItFromCommitting(String bean) {
        application.run(context -> {
            assertThatThrownBy(() -> transaction(context)
                            .executeWithoutResult(status -> assertThatThrownBy(() -> send(context, bean))
                                    .hasStackTraceContaining(RiskRefusedException.class.getName())))
                    .isInstanceOf(UnexpectedRollbackException.class);

            assertThat(sent).hasValue(0);
            assertThat(context.getBean(Nemcon.class).risks().list())
                    .extracting(Risk::kind, Risk::subject)
                    .containsExactly(tuple(RiskKind.BROKER_WITHOUT_XA, bean));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "rabbit"})
    void messagesWithoutATransactionAndAfterTheCommitAreNoRisk(String bean) {
        application.run(context -> {
            send(context, bean);
            transaction(context)
                    .executeWithoutResult(status ->
                            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                                @Override
                                public void afterCommit() {
                                    send(context, bean);
                                }
                            }));

            assertThat(sent).hasValue(2);
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
        });
    }

    @Test
    void aProducerFactoryThatTakesNoPostProcessorsIsListedAsNotChecked() {
        ProducerFactory<String, String> own = () -> null;
        application.withBean("own", ProducerFactory.class, () -> own).run(context -> assertThat(
                        context.getBean(Nemcon.class).risks().list())
                .extracting(Risk::key, Risk::status)
                .containsExactly(tuple("broker-without-xa:own", Risk.Status.NOT_CHECKED)));
    }

    static class OwnProcessors {
        @Bean
        InitializingBean tracing(RabbitTemplate template) {
            return () -> template.setBeforePublishPostProcessors(message -> message);
        }
    }

    @Test
    void aRabbitTemplateIsWatchedAlthoughAnotherBeanHasReplacedItsPostProcessors() {
        application.withUserConfiguration(OwnProcessors.class).run(context -> {
            assertThatThrownBy(() -> transaction(context).executeWithoutResult(status -> send(context, "rabbit")))
                    .hasStackTraceContaining("refused risk broker-without-xa:rabbit");
            assertThat(sent).hasValue(0);
        });
    }

    private static TransactionTemplate transaction(ApplicationContext context) {
        return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    }

    @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"}) // The producer never acknowledges.
    private static void send(ApplicationContext context, String bean) {
        if (context.getBean(bean) instanceof RabbitTemplate rabbit) {
            rabbit.convertAndSend("orders", "placed");
        } else {
            context.getBean(bean, KafkaTemplate.class).send("orders", "placed");
        }
    }

    @SuppressWarnings("unchecked") // A mock has no type arguments.
    private KafkaTemplate<String, String> kafka() {
        Producer<String, String> producer = mock(Producer.class);
        when(producer.send(any(), any())).then(call -> {
            sent.incrementAndGet();
            return new CompletableFuture<>();
        });
        return new KafkaTemplate<>(new DefaultKafkaProducerFactory<String, String>(Map.of()) {
            @Override
            protected Producer<String, String> createRawProducer(Map<String, Object> settings) {
                Producer<String, String> processed = producer;
                for (var processor : getPostProcessors()) {
                    processed = processor.apply(processed);
                }
                return processed;
            }
        });
    }

    private RabbitTemplate rabbit() {
        Channel channel = mock(Channel.class, call -> {
            if (call.getMethod().getName().equals("basicPublish")) {
                sent.incrementAndGet();
            }
            return RETURNS_DEFAULTS.answer(call);
        });
        Connection connection = mock(Connection.class);
        when(connection.createChannel(anyBoolean())).thenReturn(channel);
        ConnectionFactory connections = mock(ConnectionFactory.class);
        when(connections.createConnection()).thenReturn(connection);
        return new RabbitTemplate(connections);
    }
}
