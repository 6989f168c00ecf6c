package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.spring.boot.resource.ResourceNames;
import io.nemcon.spring.routing.Router;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Finds the databases and brokers among the beans, also those that Nemcon has not opened: lazy beans, and the data
 * sources of the application's own transaction managers. It creates no bean, so it is asked after the singletons.
 */
public record DeclaredResources(ConfigurableListableBeanFactory beans, Environment environment) {

    private static final String XA_BROKER = "jakarta.jms.XAConnectionFactory";

    /** Spring Boot has this bean beside its own connection factory if that takes part in transactions. */
    private static final String BESIDE_BOOTS_BROKER = "nonXaJmsConnectionFactory";

    /**
     * Counts the resources that will be opened when their beans are first used. The others have counted themselves.
     *
     * @return the lazy DataSource beans that are the application's own
     */
    List<String> expectLazyOnes(RiskRegistry risks) {
        ResourceNames names = beans.getBean(ResourceNames.class);
        List<String> lazy = databases().stream()
                .filter(bean -> !beans.containsSingleton(bean))
                .toList();
        lazy.forEach(bean -> risks.expectResource(isNamedDatabase(bean) ? bean : names.ofDataSource(bean)));
        brokers().forEach(which -> risks.expectResource(names.of("-" + which)));
        return lazy.stream().filter(bean -> !isNamedDatabase(bean)).toList();
    }

    /** Returns the number of databases and brokers, whoever manages their transactions. */
    public int count() {
        return databases().size() + brokers().size();
    }

    /** Returns the beans that stand for a database of their own, in which transactions may write. */
    private List<String> databases() {
        Binder properties = Binder.get(environment);
        ConfiguredDatabases databases = beans.getBean(ConfiguredDatabases.class);
        return Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
                .filter(bean -> properties
                        .bind(databases.prefixOf(bean) + ".enlist", Boolean.class)
                        .orElse(true))
                .filter(bean -> !isMadeFromOthers(bean) && !isWrapperOrReadOnly(beans.getSingleton(bean)))
                .toList();
    }

    private static boolean isWrapperOrReadOnly(@Nullable Object bean) {
        return bean instanceof DelegatingDataSource
                || bean instanceof HikariDataSource pool && pool.isReadOnly()
                || bean instanceof DataSource source && Router.of(source) != null;
    }

    private boolean isMadeFromOthers(String bean) {
        Method factory = factoryMethodOf(bean);
        return factory != null && Stream.of(factory.getParameterTypes()).anyMatch(DataSource.class::isAssignableFrom);
    }

    private boolean isNamedDatabase(String bean) {
        Method factory = factoryMethodOf(bean);
        return factory != null && factory.getDeclaringClass() == ConfiguredDatabases.class;
    }

    private @Nullable Method factoryMethodOf(String bean) {
        return beans.containsBeanDefinition(bean)
                        && beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
    }

    /** Returns what the names of the brokers' resources end with. */
    private List<String> brokers() {
        if (beans.containsBeanDefinition(BESIDE_BOOTS_BROKER)) {
            return List.of("jms");
        }
        ClassLoader loader = beans.getBeanClassLoader();
        return ClassUtils.isPresent(XA_BROKER, loader)
                ? List.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(XA_BROKER, loader), true, false))
                : List.of();
    }
}
