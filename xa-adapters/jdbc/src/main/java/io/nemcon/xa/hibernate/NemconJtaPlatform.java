package io.nemcon.xa.hibernate;

import io.nemcon.client.Nemcon;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import org.hibernate.engine.transaction.jta.platform.spi.JtaPlatform;

/**
 * Gives Hibernate access to Nemcon's transactions. A JTA unit with a {@code NemconDataSource} gets it by itself. Other units
 * need an instance as the value of {@code hibernate.transaction.jta.platform}. Sessions
 * flush in interposed synchronizations, so after those that the application has registered itself. Thread-safe.
 */
public final class NemconJtaPlatform implements JtaPlatform {

    private static final long serialVersionUID = 1L;

    private final transient Nemcon nemcon;

    /** Creates the platform for the transactions of this client. */
    public NemconJtaPlatform(Nemcon nemcon) {
        this.nemcon = nemcon;
    }

    @Override
    public TransactionManager retrieveTransactionManager() {
        return nemcon.transactionManager();
    }

    @Override
    public UserTransaction retrieveUserTransaction() {
        return nemcon.userTransaction();
    }

    @Override
    public Object getTransactionIdentifier(Transaction transaction) {
        return transaction;
    }

    @Override
    public boolean canRegisterSynchronization() {
        return getCurrentStatus() == Status.STATUS_ACTIVE;
    }

    @Override
    public void registerSynchronization(Synchronization synchronization) {
        nemcon.synchronizationRegistry().registerInterposedSynchronization(synchronization);
    }

    @Override
    public int getCurrentStatus() {
        return nemcon.synchronizationRegistry().getTransactionStatus();
    }
}
