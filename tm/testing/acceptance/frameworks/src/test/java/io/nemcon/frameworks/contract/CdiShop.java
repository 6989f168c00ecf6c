package io.nemcon.frameworks.contract;

import io.nemcon.cdi.NemconExtension;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Weld SE. */
@ApplicationScoped
class CdiShop implements Integration {

    @Inject
    @Named("orders")
    DataSource orders;

    @Inject
    @Named("stock")
    DataSource stock;

    @Inject
    UserTransaction transaction;

    @Inject
    Instance<Transactions> transactions; // Weld does not intercept a call that enters the same instance again.

    @Override
    public void inNewTransaction(int timeoutSeconds, Work work) throws Exception {
        transaction.setTransactionTimeout(timeoutSeconds);
        transactions.get().requiresNew(work);
    }

    @Dependent
    static class Transactions {
        @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
        void requiresNew(Work work) throws Exception {
            work.run();
        }
    }

    @Override
    public void order(int id) throws SQLException {
        Integration.insert(orders, id);
    }

    @Override
    public DataSource stock() {
        return stock;
    }

    public static void main(String[] arguments) throws Exception {
        try (SeContainer container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new NemconExtension())
                .addBeanClasses(CdiShop.class, Transactions.class)
                .initialize()) {
            container.select(CdiShop.class).get().serve();
        }
    }
}
