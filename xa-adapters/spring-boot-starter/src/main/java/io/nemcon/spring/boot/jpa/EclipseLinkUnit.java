package io.nemcon.spring.boot.jpa;

import io.nemcon.client.Nemcon;
import jakarta.persistence.EntityManagerFactory;
import org.eclipse.persistence.sessions.ExternalTransactionController;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.transaction.JTA11TransactionController;
import org.eclipse.persistence.transaction.JTATransactionController;

/** Gives EclipseLink the transactions, which it would otherwise expect of an application server. */
final class EclipseLinkUnit {

    private EclipseLinkUnit() {}

    static void connect(EntityManagerFactory factory, Nemcon nemcon) {
        Session session = factory.unwrap(Session.class);
        ExternalTransactionController given = session.getExternalTransactionController();
        if (given == null || given instanceof JTATransactionController jta && jta.getTransactionManager() == null) {
            session.setExternalTransactionController(
                    new JTA11TransactionController(nemcon.synchronizationRegistry(), nemcon.transactionManager()));
        }
    }
}
