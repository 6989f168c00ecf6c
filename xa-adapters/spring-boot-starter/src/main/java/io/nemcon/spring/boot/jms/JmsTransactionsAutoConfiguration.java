package io.nemcon.spring.boot.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.spring.boot.resource.Recoverables;
import io.nemcon.spring.boot.resource.ResourceNames;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jms.XAConnectionFactoryWrapper;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Makes an application's brokers take part in transactions: the one that Spring Boot creates from properties such as
 * {@code spring.artemis.*}, and those that the application has made itself.
 *
 * <p>Comes before Spring Boot's configurations for JTA and JNDI, because the starters of other brokers come after these
 * and then look for the wrapper.
 */
@AutoConfiguration(
        after = NemconAutoConfiguration.class,
        beforeName = {
            "com.ibm.mq.spring.boot.MQAutoConfiguration",
            "org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration",
            "org.springframework.boot.autoconfigure.jms.JndiConnectionFactoryAutoConfiguration",
            "org.springframework.boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration",
            "org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
            "org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration",
            "org.springframework.boot.jms.autoconfigure.JndiConnectionFactoryAutoConfiguration",
            "org.springframework.boot.activemq.autoconfigure.ActiveMQAutoConfiguration",
            "org.springframework.boot.artemis.autoconfigure.ArtemisAutoConfiguration",
            "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration"
        })
@ConditionalOnClass(
        name = {"org.springframework.boot.jms.XAConnectionFactoryWrapper", "org.springframework.jms.core.JmsTemplate"})
@ConditionalOnBean(Nemcon.class)
public class JmsTransactionsAutoConfiguration {

    @Bean
    static Brokers nemconBrokers(
            Nemcon nemcon,
            ResourceNames names,
            Environment environment,
            Recoverables recoverables,
            ClosedLast closedLast) {
        return new Brokers(nemcon, names, environment, recoverables, closedLast);
    }

    /** Spring Boot calls it with the broker of its properties. */
    @Bean
    @ConditionalOnMissingBean
    XAConnectionFactoryWrapper nemconConnectionFactoryWrapper(Brokers brokers) {
        return broker -> brokers.enlist(broker, "jms");
    }

    @Bean
    static ListenerContainers nemconListenerContainers(ListableBeanFactory beans, Environment environment) {
        return new ListenerContainers(beans, environment);
    }

    @Bean
    static OwnConnectionFactories nemconOwnConnectionFactories(BeanFactory beans) {
        return new OwnConnectionFactories(beans);
    }
}
