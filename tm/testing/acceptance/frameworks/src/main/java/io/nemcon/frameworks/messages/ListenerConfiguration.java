package io.nemcon.frameworks.messages;

import io.nemcon.client.Nemcon;
import io.nemcon.frameworks.spring.TransactionConfiguration;
import io.nemcon.jms.NemconConnectionFactory;
import jakarta.jms.MessageListener;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Sends and receives messages in Spring's transactions. */
@Configuration(proxyBeanMethods = false)
@Import(TransactionConfiguration.class)
public class ListenerConfiguration {

    @Bean
    NemconConnectionFactory jobs(Nemcon nemcon, @Value("${broker.url}") String url) {
        return NemconConnectionFactory.builder(nemcon, "jobs")
                .broker(new ActiveMQXAConnectionFactory(url))
                .build();
    }

    @Bean
    JmsTemplate messages(NemconConnectionFactory jobs) {
        return new JmsTemplate(jobs);
    }

    @Bean
    DefaultMessageListenerContainer shipping(
            NemconConnectionFactory jobs, JtaTransactionManager transactionManager, MessageListener shipments) {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setConnectionFactory(jobs.forListeners());
        container.setCacheLevelName("CACHE_CONSUMER");
        container.setTransactionManager(transactionManager);
        container.setDestinationName("orders");
        container.setMessageListener(shipments);
        return container;
    }
}
