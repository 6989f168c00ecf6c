package io.nemcon.frameworks.contract;

import io.nemcon.xa.setup.NemconSettings;
import io.nemcon.xa.setup.NemconSetup;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.Map;
import javax.sql.DataSource;

/** Plain JTA, and a {@code persistence.xml} that names no platform. */
record HibernateShop(NemconSetup setup, EntityManagerFactory unit) implements Integration {

    @Override
    public void inNewTransaction(int timeoutSeconds, Work work) throws Exception {
        TransactionManager manager = setup.client().transactionManager();
        Transaction outer = manager.suspend();
        manager.setTransactionTimeout(timeoutSeconds);
        manager.begin();
        try {
            work.run();
            manager.commit();
        } finally {
            if (manager.getTransaction() != null) {
                manager.rollback();
            }
            if (outer != null) {
                manager.resume(outer);
            }
        }
    }

    /** The entity is written at the commit, although its entity manager is closed before. */
    static void persist(EntityManagerFactory unit, int id) {
        try (EntityManager entities = unit.createEntityManager()) {
            entities.persist(Entry.of(id));
        }
    }

    @Override
    public void order(int id) {
        persist(unit, id);
    }

    @Override
    public DataSource stock() {
        return setup.dataSource("stock");
    }

    public static void main(String[] arguments) throws Exception {
        try (NemconSetup setup = NemconSetup.open(NemconSettings.load())) {
            EntityManagerFactory unit = Persistence.createEntityManagerFactory(
                    "orders", Map.of("jakarta.persistence.jtaDataSource", setup.dataSource("orders")));
            new HibernateShop(setup, unit).serve();
        }
    }
}
