package io.nemcon.spring.boot.jms;

import jakarta.jms.XAConnectionFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;

/**
 * Replaces an XAConnectionFactory that the application has made itself by one whose sessions take part in transactions.
 */
final class OwnConnectionFactories implements BeanPostProcessor, Ordered {

    /** Spring Boot's bean for work outside of transactions. */
    private static final String APART = "nonXaJmsConnectionFactory";

    private final BeanFactory beans;

    OwnConnectionFactories(BeanFactory beans) {
        this.beans = beans;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        boolean own = bean instanceof XAConnectionFactory && !(bean instanceof EnlistedConnections);
        return own && !name.equals(APART)
                ? beans.getBean(Brokers.class).enlist((XAConnectionFactory) bean, name)
                : bean;
    }
}
