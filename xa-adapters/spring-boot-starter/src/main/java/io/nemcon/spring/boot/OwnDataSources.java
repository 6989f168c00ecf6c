package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.failure.UnsafeBeanException;
import io.nemcon.spring.boot.routing.Routers;
import io.nemcon.xa.NemconDataSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Makes the DataSource beans that Nemcon has not created take part in transactions. Otherwise each of their statements
 * would commit by itself, and no rollback would reach it. They stay as they are if the application's own transaction
 * managers are in charge. Runs before post-processors that decorate data sources.
 */
final class OwnDataSources implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    private final ConfigurableListableBeanFactory beans;

    /** Beans that were left alone because no JTA transaction manager was declared. */
    private final List<String> left = new CopyOnWriteArrayList<>();

    private @Nullable DataSourceEnlister enlister;

    OwnDataSources(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof DataSource source) || bean instanceof NemconDataSource || bean instanceof ScopedObject) {
            return bean;
        }
        if (isSpringBoots(name)
                && bean instanceof HikariDataSource pool
                && !pool.isRunning()
                && !ShardedDataSource.isItsUrl(pool.getJdbcUrl())) {
            String resource = beans.getBean(ResourceNames.class).database();
            return beans.getBean(ConfiguredDatabases.class).inPlaceOf(pool, resource, OnlyDatabase.PREFIX);
        }
        if (beans.getBeanNamesForType(JtaTransactionManager.class, true, false).length == 0) {
            if (!DataSourceEnlister.isEnlisted(source)) {
                left.add(name);
            }
            return bean;
        }
        DataSource enlisted = enlister().enlist(source, name);
        if (enlisted != source) {
            // its pool is closed after the client, so that open transactions can end
            beans.registerDependentBean(name, NemconAutoConfiguration.CLOSED_LAST);
        }
        return enlisted;
    }

    /** A bean that is declared by an interface shows only now that it is a JTA transaction manager. */
    @Override
    public void afterSingletonsInstantiated() {
        String[] managers = beans.getBeanNamesForType(JtaTransactionManager.class, true, false);
        if (managers.length > 0 && !left.isEmpty()) {
            throw new UnsafeBeanException(
                    "The DataSource beans " + left + " take no part in the transactions of '" + managers[0] + "'.",
                    "Remove that transaction manager bean, so that Nemcon's is used, or declare its type as"
                            + " JtaTransactionManager.");
        }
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

    private boolean isSpringBoots(String name) {
        if (!name.equals(OnlyDatabase.BEAN) || !beans.containsBeanDefinition(name)) {
            return false;
        }
        BeanDefinition made = beans.getBeanDefinition(name);
        return String.valueOf(made.getFactoryBeanName()).startsWith("org.springframework.boot.")
                || String.valueOf(made.getBeanClassName()).startsWith("org.springframework.boot.");
    }
}
