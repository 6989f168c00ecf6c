package io.nemcon.frameworks.messages;

import static io.nemcon.frameworks.testkit.TwoDatabases.ITEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import io.nemcon.jms.NemconConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/** A row and a message in one transaction, as each framework does it. */
@OnTwoDatabases
class MessagesIT {

    private static final long TIMEOUT_MS = 60_000;
    private static final long SHORT_MS = 100;

    private final TwoDatabases databases;
    private final AtomicInteger attempts = new AtomicInteger();
    private QueuesInMemory queues;

    MessagesIT(TwoDatabases databases) {
        this.databases = databases;
    }

    @BeforeEach
    void startBroker() throws Exception {
        queues = new QueuesInMemory();
    }

    @AfterEach
    void stopBroker() throws Exception {
        queues.close();
    }

    private NemconConnectionFactory jobs() {
        return NemconConnectionFactory.builder(databases.nemcon(), "jobs")
                .broker(new ActiveMQXAConnectionFactory(QueuesInMemory.URL))
                .build();
    }

    /** Takes a piece from stock, and says that it is shipped. Fails at the first attempt, after both. */
    private void ship(JmsTemplate messages) {
        new JdbcTemplate(databases.stock()).update("UPDATE item SET pieces = pieces - 1 WHERE id = ?", ITEM);
        messages.convertAndSend("shipped", "item " + ITEM);
        if (attempts.incrementAndGet() == 1) {
            throw new IllegalStateException("the first attempt fails");
        }
    }

    private void seeThatItWasShippedOnce() throws Exception {
        assertThat(queues.receive("shipped", TIMEOUT_MS)).isEqualTo("item " + ITEM);
        assertThat(queues.receive("shipped", SHORT_MS)).isNull();
        assertThat(attempts).hasValue(2);
        assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES - 1);
    }

    @Test
    void plainJmsSendsAMessageWithItsRowOrNeither() throws Exception {
        try (NemconConnectionFactory jobs = jobs()) {
            new MessagedOrders(databases.nemcon().userTransaction(), databases.orders(), jobs).order(ITEM);
            ConnectionFactory broken = new ActiveMQXAConnectionFactory("vm://nobody");
            assertThatThrownBy(
                            () -> new MessagedOrders(databases.nemcon().userTransaction(), databases.orders(), broken)
                                    .order(ITEM))
                    .isInstanceOf(Exception.class);
        }

        assertThat(databases.ordersCommitted()).isEqualTo(1);
        assertThat(queues.receive("orders", TIMEOUT_MS)).isEqualTo("" + ITEM);
        assertThat(queues.receive("orders", SHORT_MS)).isNull();
    }

    @Test
    void springsListenerContainerReceivesAndWritesInOneTransaction() throws Exception {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("broker.url", QueuesInMemory.URL)));
            context.registerBean(Nemcon.class, databases::nemcon, definition -> definition.setDestroyMethodName(""));
            context.registerBean(MessageListener.class, () -> message -> {
                assertThat(textOf(message)).isEqualTo("" + ITEM);
                ship(context.getBean(JmsTemplate.class));
            });
            context.register(ListenerConfiguration.class);
            context.refresh();

            queues.send("orders", "" + ITEM);

            seeThatItWasShippedOnce();
        }
    }

    private static String textOf(jakarta.jms.Message message) {
        try {
            return ((TextMessage) message).getText();
        } catch (JMSException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    @Test
    void camelsTransactedRouteReceivesAndWritesInOneTransaction() throws Exception {
        Nemcon nemcon = databases.nemcon();
        try (NemconConnectionFactory jobs = jobs();
                CamelContext camel = new DefaultCamelContext()) {
            PlatformTransactionManager transactions =
                    new JtaTransactionManager(nemcon.userTransaction(), nemcon.transactionManager());
            camel.getRegistry().bind("transactions", transactions);
            JmsComponent jms = JmsComponent.jmsComponentTransacted(jobs, transactions);
            jms.setListenerConnectionFactory(jobs.forListeners());
            jms.setCacheLevelName("CACHE_CONSUMER");
            camel.addComponent("jms", jms);
            camel.addRoutes(new RouteBuilder() {
                @Override
                public void configure() {
                    from("jms:orders").transacted().process(order -> ship(new JmsTemplate(jobs)));
                }
            });
            camel.start();

            queues.send("orders", "" + ITEM);

            seeThatItWasShippedOnce();
        }
    }
}
