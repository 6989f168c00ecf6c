package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.failure.UnsafeBeanException;
import io.nemcon.spring.boot.joined.ParticipatingTransactionManager;
import io.nemcon.spring.boot.routing.RoutedDataSource;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Stops a service whose JPA changes would be flushed too late, or to the wrong database.
 *
 * @param scope how long entities stay managed; null if the application has not said so, and is to be asked
 */
record JpaFlushCheck(ListableBeanFactory beans, ServicesProperties.@Nullable PersistenceContext scope)
        implements SmartInitializingSingleton {

    static final String PROPERTY = "nemcon.services.persistence-context";

    @Override
    public void afterSingletonsInstantiated() {
        if (beans.getBeanNamesForType(EntityManagerFactory.class).length == 0) {
            return;
        }
        beans.getBeansOfType(TransactionManager.class).forEach((name, manager) -> {
            if (manager instanceof JtaTransactionManager && !(manager instanceof ParticipatingTransactionManager)) {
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
        } else if (scope == null) {
            RiskRegistry.of(beans.getBean(Nemcon.class).risks())
                    .check(
                            RiskKind.JOINED_PERSISTENCE_CONTEXT,
                            "",
                            "In joined requests, JPA writes its changes and runs BEFORE_COMMIT listeners at the end of"
                                    + " each outermost @Transactional method, as it does without Nemcon. Later changes of"
                                    + " entities are not written. Set " + PROPERTY
                                    + " to 'method' to confirm that, or to"
                                    + " 'transaction' to keep entities managed until the caller commits, as in one process");
        }
    }

    private static void refuseRouter(String name, EntityManagerFactory factory) {
        PersistenceUnitInfo unit =
                factory instanceof EntityManagerFactoryInfo info ? info.getPersistenceUnitInfo() : null;
        if (unit != null && RoutedDataSource.beneath(unit.getJtaDataSource()).isPresent()) {
            throw new UnsafeBeanException(
                    "The persistence unit of bean '" + name + "' uses a routing data source. Its changes would be"
                            + " written at the caller's commit, when the request's routing key is no longer set.",
                    "Set " + PROPERTY + "=method.");
        }
    }
}
