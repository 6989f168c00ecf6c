package io.nemcon.spring.boot.datasource;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.spring.boot.resource.ResourceNames;
import io.nemcon.spring.boot.risk.BeanWatcher;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.jpa.Enlistments;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.support.EarlyPostProcessor;
import io.nemcon.xa.NemconDataSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Makes the DataSource beans that Nemcon has not created take part in transactions. Otherwise each of their statements
 * would commit by itself, and no rollback would reach it. They stay as they are if the application's own transaction
 * managers are in charge. Runs before post-processors that decorate data sources.
 */
public final class OwnDataSources extends BeanWatcher implements EarlyPostProcessor, Enlistments, PriorityOrdered {

    private final ConfigurableListableBeanFactory beans;

    /** Beans that were left alone because no JTA transaction manager was declared. */
    private final List<String> left = new CopyOnWriteArrayList<>();

    /** Lazy beans that count as resources until they are created. */
    private final Set<String> expected = ConcurrentHashMap.newKeySet();

    private @Nullable DataSourceEnlister enlister;

    private final boolean joinsManagers;

    public OwnDataSources(ConfigurableListableBeanFactory beans, boolean joinsManagers) {
        super(RiskKind.CONNECTION_OUTSIDE_TRANSACTION, beans);
        this.beans = beans;
        this.joinsManagers = joinsManagers;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof DataSource;
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        return !isNemconInCharge() || DataSourceEnlister.isEnlisted((DataSource) bean);
    }

    @Override
    protected Object watch(Object bean, String name) {
        DataSource source = (DataSource) bean;
        if (expected.remove(name)) { // It may turn out to be a wrapper. A database counts itself when it is opened.
            risks().resourceClosed(beans.getBean(ResourceNames.class).ofDataSource(name));
        }
        if (source instanceof NemconDataSource) {
            return bean;
        }
        // Spring Boot's pool takes part in the transactions of UserTransaction even beside the application's managers.
        if (!isNemconInCharge() && !(isSpringBoots(beans, name) && !isFromJndi(name))) {
            if (!DataSourceEnlister.isEnlisted(source)) {
                left.add(name);
            }
            return bean;
        }
        DataSource enlisted = enlister().enlist(source, name);
        if (enlisted != source) {
            // its pool is closed after the client, so that open transactions can end
            beans.registerDependentBean(name, ClosedLast.BEAN);
        }
        return enlisted;
    }

    /** Whether {@code @Transactional} methods run in Nemcon's transactions. */
    private boolean isNemconInCharge() {
        return joinsManagers || beans.getBeanNamesForType(JtaTransactionManager.class, true, false).length > 0;
    }

    @Override
    public DataSource enlist(DataSource source, String name) {
        return enlister().enlist(source, name);
    }

    @Override
    public void release(DataSource source) {
        enlister().closeDatabaseOf(source);
    }

    @Override
    public boolean isExcluded(DataSource source) {
        return enlister().isExcluded(source);
    }

    @Override
    public boolean isExcluded(String name) {
        return !beans.getBean(ConfiguredDatabases.class)
                .propertiesOf(NamedDatabases.prefixOf(name))
                .enlist();
    }

    @Override
    public String prefixOf(String name) {
        return NamedDatabases.prefixOf(name);
    }

    /** A bean that is declared by an interface shows only now that it is a JTA transaction manager. */
    @Override
    public void afterSingletonsInstantiated() {
        super.afterSingletonsInstantiated();
        String[] managers = beans.getBeanNamesForType(JtaTransactionManager.class, true, false);
        if (managers.length > 0 && !left.isEmpty()) {
            throw new UnsafeBeanException(
                    "The DataSource beans " + left + " take no part in the transactions of '" + managers[0] + "'.",
                    "Remove that transaction manager bean, so that Nemcon's is used, or declare its type as"
                            + " JtaTransactionManager.");
        }
        if (isNemconInCharge()) {
            expected.addAll(new DeclaredResources(beans, beans.getBean(Environment.class)).expectLazyOnes(risks()));
        }
    }

    private RiskRegistry risks() {
        return RiskRegistry.of(beans.getBean(Nemcon.class).risks());
    }

    private DataSourceEnlister enlister() {
        Nemcon nemcon = beans.getBean(Nemcon.class);
        ConfiguredDatabases databases = beans.getBean(ConfiguredDatabases.class);
        ResourceNames names = beans.getBean(ResourceNames.class);
        Routers routers = beans.getBean(Routers.class);
        synchronized (this) {
            if (enlister == null) {
                enlister = new DataSourceEnlister(nemcon, databases, names, routers);
            }
            return enlister;
        }
    }

    /**
     * Lets Spring Boot's pool be injected as a {@link NemconDataSource}. That is not a bean, because the application
     * would then have two data sources to choose from.
     */
    public static void offerBootsPoolIn(ConfigurableListableBeanFactory beans) {
        if (isSpringBoots(beans, OnlyDatabase.BEAN)
                && beans.getBeanNamesForType(NemconDataSource.class, true, false).length == 0) {
            ObjectFactory<@Nullable Object> database =
                    () -> DataSourceEnlister.databaseOf(beans.getBean(OnlyDatabase.BEAN, DataSource.class));
            beans.registerResolvableDependency(NemconDataSource.class, database);
        }
    }

    private boolean isFromJndi(String name) {
        return String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
                .contains("Jndi");
    }

    /** Whether this is the bean that Spring Boot creates from {@code spring.datasource}. */
    static boolean isSpringBoots(ConfigurableListableBeanFactory beans, String name) {
        if (!name.equals(OnlyDatabase.BEAN) || !beans.containsBeanDefinition(name)) {
            return false;
        }
        BeanDefinition made = beans.getBeanDefinition(name);
        return String.valueOf(made.getFactoryBeanName()).startsWith("org.springframework.boot.")
                || String.valueOf(made.getBeanClassName()).startsWith("org.springframework.boot.");
    }
}
