package io.nemcon.spring.boot.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.jms.TransactionalConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jms.support.JmsAccessor;

/**
 * Says which connection factories without XA could not be checked, because the application's own beans use them
 * directly. They may well do that outside of transactions only, so the application starts.
 */
final class UnwatchedFactories implements BeanPostProcessor, SmartInitializingSingleton {
    private final ConfigurableListableBeanFactory beans;
    private volatile boolean started;

    UnwatchedFactories(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        started = true;
        for (String factory : beans.getBeanNamesForType(ConnectionFactory.class, false, false)) {
            for (String user : beans.getDependentBeans(factory)) {
                listIfUnwatched(factory, user, beans.getSingleton(user));
            }
        }
    }

    /** Looks at the beans that are created later, such as lazy ones. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (started) {
            for (String dependency : beans.getDependenciesForBean(name)) {
                listIfUnwatched(dependency, name, bean);
            }
        }
        return bean;
    }

    private void listIfUnwatched(String factory, String name, @Nullable Object user) {
        if (isOfApplication(user)
                && beans.containsSingleton(factory)
                && beans.isTypeMatch(factory, ConnectionFactory.class)
                && !takesPart(factory, new HashSet<>())) {
            RiskRegistry.of(beans.getBean(Nemcon.class).risks())
                    .notChecked(
                            RiskKind.BROKER_WITHOUT_XA,
                            factory,
                            "This connection factory takes no part in transactions, and Nemcon cannot see whether"
                                    + " the bean '" + name + "' uses it in one. It sees that for a JmsTemplate bean");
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

    private static boolean isOfApplication(@Nullable Object bean) {
        return bean != null
                && !(bean instanceof ConnectionFactory || bean instanceof JmsAccessor)
                && !bean.getClass().getName().startsWith("org.springframework.");
    }
}
