package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.failure.UnsafeBeanException;
import io.nemcon.spring.boot.routing.RoutedDataSource;
import io.nemcon.xa.hibernate.NemconJtaPlatform;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.Arrays;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Makes the application's own JPA persistence units use JTA. A resource-local unit never joins a JTA transaction, so
 * its commits would succeed and write nothing. Units stay as they are if the application has a transaction manager of
 * another kind, which may be theirs.
 */
final class OwnPersistenceUnits implements BeanPostProcessor, PriorityOrdered {

    private static final String PLATFORM = "hibernate.transaction.jta.platform";
    private static final String PLATFORM_TYPE = "org.hibernate.engine.transaction.jta.platform.spi.JtaPlatform";

    private final ConfigurableListableBeanFactory beans;

    OwnPersistenceUnits(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof LocalContainerEntityManagerFactoryBean unit && isJtaInCharge()) {
            DataSource source = unit.getDataSource();
            if (source != null) {
                unit.setJtaDataSource(source);
            }
            Map<String, Object> properties = unit.getJpaPropertyMap();
            Object platform = properties.get(PLATFORM);
            boolean hasPlatform = platform != null && !String.valueOf(platform).contains("NoJtaPlatform");
            if (!hasPlatform && ClassUtils.isPresent(PLATFORM_TYPE, getClass().getClassLoader())) {
                properties.put(PLATFORM, new NemconJtaPlatform(beans.getBean(Nemcon.class)));
            }
        }
        return bean;
    }

    /** A persistence.xml or a unit manager of the application's own has the last word. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof LocalContainerEntityManagerFactoryBean unit && isJtaInCharge()) {
            PersistenceUnitInfo info = unit.getPersistenceUnitInfo();
            if (info != null
                    && (info.getJtaDataSource() == null
                            || !info.getTransactionType().name().equals("JTA"))) {
                throw new UnsafeBeanException(
                        "The persistence unit of bean '" + name + "' does not use JTA, so its changes would never be"
                                + " written.",
                        "Give it a DataSource bean and jta(true), and remove transaction-type=\"RESOURCE_LOCAL\" from"
                                + " its persistence.xml.");
            }
            RoutedDataSource.beneath(unit.getDataSource()).ifPresent(router -> router.servesJpa(name));
        }
        return bean;
    }

    private boolean isJtaInCharge() {
        String[] managers = beans.getBeanNamesForType(TransactionManager.class, true, false);
        return managers.length > 0
                && Arrays.stream(managers).allMatch(name -> beans.isTypeMatch(name, JtaTransactionManager.class));
    }
}
