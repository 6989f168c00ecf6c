package io.nemcon.spring.boot.services;

import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.transaction.JoiningManagers;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Stops a service that is to join transactions, if its {@code @Transactional} methods would commit by themselves. */
record LocalManagerCheck(ListableBeanFactory beans) implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        Map<String, TransactionManager> all = beans.getBeansOfType(TransactionManager.class);
        TransactionManager used =
                beans.getBeanProvider(TransactionManager.class).getIfUnique();
        if (used == null && all.values().stream().anyMatch(JtaTransactionManager.class::isInstance)) {
            return;
        }
        all.forEach((name, manager) -> {
            if ((used == null || used.equals(manager))
                    && JoiningManagers.isForOneDatabase(manager)
                    && !JoiningManagers.hasJoined(manager)) {
                throw new UnsafeBeanException(
                        "nemcon.services.join is set, but the transaction manager '" + name + "' is a "
                                + manager.getClass().getName() + ". It commits each @Transactional method by itself, so"
                                + " the work would stay if the caller rolls back.",
                        "Remove the bean '" + name
                                + "', so that Nemcon's transaction manager is used, or set nemcon.transaction-managers=join.");
            }
        });
    }
}
