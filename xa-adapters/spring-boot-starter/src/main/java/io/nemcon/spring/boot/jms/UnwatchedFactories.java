package io.nemcon.spring.boot.jms;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.jms.TransactionalConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jms.support.JmsAccessor;

/**
 * Says which connection factories without XA could not be checked, because the application's own beans use them
 * directly. They may well do that outside of transactions only, so the application starts.
 */
record UnwatchedFactories(ConfigurableListableBeanFactory beans, RiskRegistry risks)
        implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        for (String factory : beans.getBeanNamesForType(ConnectionFactory.class, false, false)) {
            if (beans.containsSingleton(factory) && !takesPart(factory, new HashSet<>())) {
                Arrays.stream(beans.getDependentBeans(factory))
                        .filter(this::isOfApplication)
                        .findFirst()
                        .ifPresent(user -> risks.notChecked(
                                RiskKind.BROKER_WITHOUT_XA,
                                factory,
                                "This connection factory takes no part in transactions, and Nemcon cannot see whether"
                                        + " the bean '" + user
                                        + "' uses it in one. It sees that for a JmsTemplate bean"));
            }
        }
    }

    /** Whether the bean is Nemcon's factory, or a wrapper around that. */
    private boolean takesPart(String name, Set<String> visited) {
        Object bean = beans.getSingleton(name);
        return bean instanceof TransactionalConnectionFactory
                || (bean instanceof ConnectionFactory
                        && visited.add(name)
                        && Arrays.stream(beans.getDependenciesForBean(name))
                                .anyMatch(inner -> takesPart(inner, visited)));
    }

    private boolean isOfApplication(String name) {
        Object bean = beans.getSingleton(name);
        return bean != null
                && !(bean instanceof ConnectionFactory || bean instanceof JmsAccessor)
                && !bean.getClass().getName().startsWith("org.springframework.");
    }
}
