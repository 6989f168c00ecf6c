package io.nemcon.spring;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.jpa.PersistenceUnits;
import io.nemcon.spring.jpa.SharedConnections;
import io.nemcon.spring.mybatis.SqlSessionFactories;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.transaction.SpringTransactionManager;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.setup.NemconSettings;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.ClassUtils;

/**
 * Declares the bean {@code transactionManager}, a data source for each name in the properties {@code nemcon.datasource.*},
 * and the client unless the application has one. Persistence units and MyBatis sessions take part by themselves. Declare
 * this class as a bean, or use {@link EnableNemcon}.
 */
public final class NemconBeans implements BeanDefinitionRegistryPostProcessor {

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
        // By name, because a search by type would create factory beans before their data sources are declared.
        ConfigurableEnvironment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, ConfigurableEnvironment.class);
        new Declarations(registry, beans, settingsIn(environment)).declareAll();
    }

    private static NemconSettings settingsIn(ConfigurableEnvironment environment) {
        List<String> names = environment.getPropertySources().stream()
                .flatMap(source -> source instanceof EnumerablePropertySource<?> listed
                        ? Stream.of(listed.getPropertyNames())
                        : Stream.empty())
                .toList();
        return NemconSettings.load().overriddenBy(names, environment::getProperty);
    }

    private record Declarations(
            BeanDefinitionRegistry registry, ConfigurableListableBeanFactory beans, NemconSettings settings) {

        void declareAll() {
            String[] ownClients = beans.getBeanNamesForType(Nemcon.class, true, false);
            String client = ownClients.length > 0 ? ownClients[0] : "nemcon";
            if (ownClients.length == 0) {
                declare(client, Nemcon.class, () -> Nemcon.open(settings.client()));
            }
            List<String> databases = settings.dataSourceNames();
            for (String name : databases) {
                RootBeanDefinition database =
                        declare(name, NemconDataSource.class, () -> open(name, databases.size() == 1));
                database.setDependsOn(client);
                database.setPrimary(settings.isPrimary(name));
            }
            RootBeanDefinition manager = declare(
                    "transactionManager",
                    SpringTransactionManager.class,
                    () -> new SpringTransactionManager(beans.getBean(Nemcon.class), beans));
            manager.setDependsOn(client);
            manager.setPrimary(true);

            DeclaredDataSources sources = new DeclaredDataSources(beans, settings);
            declare("nemconDataSources", DeclaredDataSources.class, () -> sources);
            declare("nemconRouters", Routers.class, Routers::new);
            declare("nemconSharedConnections", SharedConnections.class, SharedConnections::new);
            if (Jpa.IS_PRESENT) {
                declare(
                        "nemconPersistenceUnits",
                        PersistenceUnits.class,
                        () -> new PersistenceUnits(beans, sources, false));
            }
            if (ClassUtils.isPresent("org.mybatis.spring.SqlSessionTemplate", beans.getBeanClassLoader())) {
                declare("nemconSqlSessionFactories", SqlSessionFactories.class, () -> new SqlSessionFactories(beans));
            }
        }

        private NemconDataSource open(String name, boolean isOnlyOne) {
            try {
                return settings.dataSource(beans.getBean(Nemcon.class), name)
                        .onlyResource(
                                isOnlyOne && beans.getBeanNamesForType(NemconDataSource.class, true, false).length == 1)
                        .build();
            } catch (SQLException refused) {
                throw new BeanCreationException(name, String.valueOf(refused.getMessage()), refused);
            }
        }

        private <T> RootBeanDefinition declare(String name, Class<T> type, Supplier<T> factory) {
            if (registry.isBeanNameInUse(name)) {
                throw new UnsafeBeanException(
                        "Nemcon declares the bean '" + name + "', but the application has one of that name.",
                        "Remove the application's bean.");
            }
            RootBeanDefinition definition = new RootBeanDefinition(type, factory);
            registry.registerBeanDefinition(name, definition);
            return definition;
        }
    }
}
