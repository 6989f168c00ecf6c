package io.nemcon.spring.boot.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.spring.boot.NemconAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration;
import org.springframework.boot.autoconfigure.jms.JndiConnectionFactoryAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration;
import org.springframework.boot.jms.XAConnectionFactoryWrapper;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class BrokerStartersTest {

    /** Has the order and the condition of IBM MQ's starter, and like it a name that is sorted before Nemcon's. */
    @AutoConfiguration(
            before = JmsAutoConfiguration.class,
            after = {JndiConnectionFactoryAutoConfiguration.class, JtaAutoConfiguration.class})
    @ConditionalOnBean(XAConnectionFactoryWrapper.class)
    static class XaBroker {}

    @Test
    void theStarterOfAnotherBrokerFindsTheWrapperThatEnlistsItsConnections() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class, JmsTransactionsAutoConfiguration.class, XaBroker.class))
                .withPropertyValues("nemcon.in-memory=true")
                .run(context -> assertThat(context).hasSingleBean(XaBroker.class));
    }
}
