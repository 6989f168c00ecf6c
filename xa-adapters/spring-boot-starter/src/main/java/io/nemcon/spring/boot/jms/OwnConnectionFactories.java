package io.nemcon.spring.boot.jms;

import io.nemcon.spring.support.EarlyPostProcessor;
import jakarta.jms.XAConnectionFactory;
import org.springframework.beans.factory.BeanFactory;

/**
 * Replaces an XAConnectionFactory that the application has made itself by one whose sessions take part in transactions.
 */
record OwnConnectionFactories(BeanFactory beans) implements EarlyPostProcessor {

    /** Spring Boot's bean for work outside of transactions. */
    private static final String APART = "nonXaJmsConnectionFactory";

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        boolean own = bean instanceof XAConnectionFactory && !(bean instanceof EnlistedConnections);
        return own && !name.equals(APART)
                ? beans.getBean(Brokers.class).enlist((XAConnectionFactory) bean, name)
                : bean;
    }
}
