package io.nemcon.spring.boot.services;

import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.routing.RoutedDataSource;
import io.nemcon.spring.transaction.SpringTransactionManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Stops a service whose JPA changes would be flushed too late, or to the wrong database.
 *
 * @param scope how long entities stay managed
 */
record JpaFlushCheck(ListableBeanFactory beans, ServicesProperties.PersistenceContext scope)
        implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        if (beans.getBeanNamesForType(EntityManagerFactory.class).length == 0) {
            return;
        }
        beans.getBeansOfType(TransactionManager.class).forEach((name, manager) -> {
            if (manager instanceof JtaTransactionManager && !(manager instanceof SpringTransactionManager)) {
                throw new UnsafeBeanException(
                        "The bean '" + name + "' is a " + manager.getClass().getName() + ", which does not flush JPA at"
                                + " the end of a request that joins its caller's transaction. A second call in that"
                                + " transaction would read stale rows and overwrite the changes of the first.",
                        "Remove the bean '" + name + "', so that Nemcon's transaction manager is used, or set"
                                + " nemcon.services.join=never.");
            }
        });
        if (scope == ServicesProperties.PersistenceContext.TRANSACTION) {
            beans.getBeansOfType(EntityManagerFactory.class).forEach(JpaFlushCheck::refuseRouter);
        }
    }

    private static void refuseRouter(String name, EntityManagerFactory factory) {
        PersistenceUnitInfo unit =
                factory instanceof EntityManagerFactoryInfo info ? info.getPersistenceUnitInfo() : null;
        if (unit != null && RoutedDataSource.beneath(unit.getJtaDataSource()).isPresent()) {
            throw new UnsafeBeanException(
                    "The persistence unit of bean '" + name + "' uses a routing data source. Its changes would be"
                            + " written at the caller's commit, when the request's routing key is no longer set.",
                    "Set nemcon.services.persistence-context=method.");
        }
    }
}
