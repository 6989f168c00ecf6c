package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.test.ThrowAwayDatabases;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.context.ActiveProfiles;

/**
 * An XAConnectionFactory that the application makes itself takes part, and is recovered, like one that Spring Boot
 * makes.
 */
@SpringBootTest
@ThrowAwayDatabases
@ActiveProfiles("queue")
class OwnBrokerIT {

    @TestConfiguration(proxyBeanMethods = false)
    static class Own {

        @Bean(initMethod = "start", destroyMethod = "stop")
        EmbeddedActiveMQ server() throws Exception {
            return new EmbeddedActiveMQ()
                    .setConfiguration(new ConfigurationImpl()
                            .setSecurityEnabled(false)
                            .setPersistenceEnabled(false)
                            .addAcceptorConfiguration("vm", "vm://77"));
        }

        @Bean
        ActiveMQXAConnectionFactory broker() {
            return new ActiveMQXAConnectionFactory("vm://77");
        }
    }

    @Autowired
    private OrderSender orders;

    @Autowired
    private JmsTemplate broker;

    @Autowired
    private Nemcon nemcon;

    @Test
    void itsMessagesAreSentWithTheirRowsOrNotAtAll() {
        orders.order(1);
        assertThatThrownBy(() -> orders.order(1)).isInstanceOf(DuplicateKeyException.class);

        broker.setReceiveTimeout(JmsTemplate.RECEIVE_TIMEOUT_NO_WAIT);
        assertThat(broker.receiveAndConvert(OrderSender.QUEUE)).isEqualTo("1");
        assertThat(broker.receiveAndConvert(OrderSender.QUEUE)).isNull();
        assertThat(ParticipantAgent.of(nemcon).vitals())
                .extracting(resource -> resource.resource().value())
                .containsExactly("orders", "orders-broker");
    }
}
