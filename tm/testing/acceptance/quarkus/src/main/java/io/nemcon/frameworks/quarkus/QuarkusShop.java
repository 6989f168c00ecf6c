package io.nemcon.frameworks.quarkus;

import io.nemcon.client.Nemcon;
import io.nemcon.frameworks.contract.Entry;
import io.nemcon.frameworks.contract.Integration;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import javax.sql.DataSource;

/** An ordinary application: the transactions, the persistence unit and the pools are those of Quarkus. */
@QuarkusMain
@ApplicationScoped
public class QuarkusShop implements Integration, QuarkusApplication {

    @Inject
    EntityManager entities;

    @Inject
    @io.quarkus.agroal.DataSource("stock")
    DataSource stock;

    @Inject
    @Named("outside")
    DataSource outside;

    @Inject
    TransactionManager manager;

    @Inject
    Nemcon nemcon;

    @Override
    public void inNewTransaction(int timeoutSeconds, Work work) throws Exception {
        manager.setTransactionTimeout(timeoutSeconds);
        requiresNew(work);
    }

    @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    void requiresNew(Work work) throws Exception {
        work.run();
    }

    @Override
    public void order(int id) {
        entities.persist(Entry.of(id));
    }

    @Override
    public DataSource stock() {
        return stock;
    }

    @Override
    public void special(String command, int id) throws Exception {
        switch (command) {
            case "alone" -> inNewTransaction(30, () -> Integration.insert(stock, id));
            case "beside" ->
                inNewTransaction(30, () -> {
                    Integration.insert(outside, id);
                    Integration.insert(stock, id);
                });
            default -> { // Nemcon's own transactions work outside those of Quarkus.
                nemcon.userTransaction().begin();
                Integration.insert(stock, id);
                nemcon.userTransaction().rollback();
                throw new IllegalStateException("on purpose");
            }
        }
    }

    @Override
    public int run(String... arguments) throws Exception {
        serve();
        return 0;
    }
}
