package io.nemcon.spring.boot.services;

import io.nemcon.spring.boot.failure.UnsafeBeanException;
import io.nemcon.spring.boot.joined.ParticipatingTransactionManager;
import jakarta.persistence.EntityManagerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Stops a service with JPA whose transaction manager does not flush at the end of each call. */
record JpaFlushCheck(ListableBeanFactory beans) implements SmartInitializingSingleton {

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
    }
}
