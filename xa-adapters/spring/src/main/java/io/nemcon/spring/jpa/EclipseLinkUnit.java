package io.nemcon.spring.jpa;

import io.nemcon.client.Nemcon;
import jakarta.persistence.EntityManagerFactory;
import javax.sql.DataSource;
import org.eclipse.persistence.sessions.DatasourceLogin;
import org.eclipse.persistence.sessions.ExternalTransactionController;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.transaction.JTA11TransactionController;
import org.eclipse.persistence.transaction.JTATransactionController;
import org.jspecify.annotations.Nullable;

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

    /** Whether the unit takes its connections from this data source, and not from one that its properties name. */
    @SuppressWarnings("ReferenceEquality") // A data source is an identity.
    static boolean connectsThrough(EntityManagerFactory factory, @Nullable DataSource source) {
        return factory.unwrap(Session.class).getDatasourceLogin() instanceof DatasourceLogin login
                && login.getConnector() instanceof JNDIConnector connector
                && connector.getDataSource() == source;
    }
}
