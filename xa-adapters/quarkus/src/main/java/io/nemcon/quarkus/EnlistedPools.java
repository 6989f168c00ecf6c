package io.nemcon.quarkus;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration;
import io.agroal.api.security.SimplePassword;
import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.setup.NemconSettings;
import io.nemcon.xa.setup.NemconSetup;
import io.quarkus.arc.InjectableBean;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** Opens the client, and data sources that borrow their connections from the pools of Quarkus. Thread-safe. */
@Singleton
class EnlistedPools {

    private final BeanContainer beans;
    private final String application;
    private final List<String> names;
    private final NemconSettings settings;
    private final NemconSetup setup;

    /** @param retained keeps Quarkus from removing the beans of {@link DataSourceBeans} as unused */
    EnlistedPools(
            BeanContainer beans,
            TransactionManager manager,
            TransactionSynchronizationRegistry registry,
            @SuppressWarnings("UnusedVariable") @Any Instance<AgroalDataSource> retained) {
        Config config = ConfigProvider.getConfig();
        this.beans = beans;
        this.names = DataSourceNames.enlistedIn(config);
        this.settings = NemconSettings.of(
                        Map.of("nemcon.name", config.getValue("quarkus.application.name", String.class)))
                .overriddenBy(keysIn(config), key -> config.getConfigValue(key).getValue());
        this.application = settings.client().name();
        for (String name : settings.dataSourceNames()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        "nemcon.datasource." + name + " is set, but Quarkus has only the data sources " + names);
            }
        }
        this.setup = new NemconSetup(Nemcon.open(settings.client()));
        setup.client().takePartIn(manager, registry);
    }

    /** Environment variables are left out, because those of Nemcon's commands begin alike. Their values still count. */
    private static List<String> keysIn(Config config) {
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .filter(key -> key.startsWith("nemcon.")
                        && !String.valueOf(config.getConfigValue(key).getSourceName())
                                .startsWith("EnvConfigSource"))
                .toList();
    }

    @Produces
    @Singleton
    Nemcon client() {
        return setup.client();
    }

    /** The recovery of a database begins when its data source is built, so that must not wait for its first use. */
    void open(@Observes Startup startup) {
        names.stream().filter(name -> activePool(name).isPresent()).forEach(this::enlist);
    }

    AgroalDataSource enlist(String name) {
        AgroalDataSource pool = activePool(name)
                .orElseThrow(() ->
                        new IllegalStateException("the data source " + name + " is not active, or has no JDBC URL"));
        NemconDataSource database = setup.dataSource(name, () -> builder(name, pool));
        return (AgroalDataSource) Proxy.newProxyInstance(
                AgroalDataSource.class.getClassLoader(),
                new Class<?>[] {AgroalDataSource.class},
                (_, method, arguments) -> {
                    try {
                        if (method.getName().equals("getReadOnlyConnection")) {
                            return database.getConnection();
                        }
                        return method.invoke(
                                method.getDeclaringClass().isInstance(database) ? database : pool, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }

    private Optional<AgroalDataSource> activePool(String name) {
        Annotation qualifier = name.equals(DataSourceNames.DEFAULT) ? Default.Literal.INSTANCE : NamedLiteral.of(name);
        return beans.getBeans(AgroalDataSource.class, qualifier).stream()
                .filter(bean -> !bean.isAlternative() && ((InjectableBean<?>) bean).isActive())
                .findFirst()
                .map(this::poolOf);
    }

    private AgroalDataSource poolOf(Bean<?> bean) {
        return (AgroalDataSource) beans.getReference(bean, AgroalDataSource.class, beans.createCreationalContext(bean));
    }

    /** Recovery connects outside of the pool, with the pool's login unless Nemcon's properties have another one. */
    private NemconDataSourceBuilder builder(String name, AgroalDataSource pool) {
        AgroalConnectionFactoryConfiguration login =
                pool.getConfiguration().connectionPoolConfiguration().connectionFactoryConfiguration();
        String resource = name.equals(DataSourceNames.DEFAULT) ? application : application + "." + name;
        NemconDataSourceBuilder builder = NemconDataSource.builder(setup.client(), resource)
                .borrowFrom(pool)
                .url(login.jdbcUrl())
                .onlyResource(names.size() == 1);
        login.jdbcProperties().forEach((key, value) -> builder.property(key.toString(), value.toString()));
        Optional.ofNullable(login.principal()).ifPresent(user -> builder.user(user.getName()));
        for (Object credential : login.credentials()) {
            if (credential instanceof SimplePassword password) {
                builder.password(password.getWord());
            }
        }
        return settings.configure(builder, name);
    }

    @PreDestroy
    void close() {
        setup.close();
    }
}
