package io.nemcon.spring.boot.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.boot.joined.ParticipatingTransactionManager;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.UserTransaction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Runs Spring's transactions as Nemcon's, and behaves like Spring's local transaction managers: it applies isolation
 * levels and the read-only mode, nests by savepoints, and translates the failures of a commit. Thread-safe.
 */
public class SpringTransactionManager extends ParticipatingTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient Nemcon nemcon;
    private final transient CommitFailures failures;

    /** @param beans has the application's exception translators */
    public SpringTransactionManager(Nemcon nemcon, ListableBeanFactory beans) {
        super(nemcon);
        this.nemcon = nemcon;
        this.failures = new CommitFailures(beans);
        setAllowCustomIsolationLevels(true);
    }

    @Override
    protected JtaTransactionObject doGetJtaTransaction(UserTransaction userTransaction) {
        return new NestableTransaction(userTransaction, this::control);
    }

    @Override
    protected boolean useSavepointForNestedTransaction() {
        requireMethodAroundSavepoint();
        return true;
    }

    @Override
    protected void doJtaBegin(JtaTransactionObject transaction, TransactionDefinition definition)
            throws NotSupportedException, SystemException {
        super.doJtaBegin(transaction, definition);
        control().configure(new BranchSettings(definition.getIsolationLevel(), definition.isReadOnly()));
    }

    /** A method that fails inside a nested transaction spoils only that one. */
    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {
        if (nemcon.synchronizationRegistry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            control().setRollbackOnlyUntilSavepoint();
        } else {
            super.doSetRollbackOnly(status);
        }
    }

    /** The commit is tried where Nemcon has marked the transaction, because its exception gives the reason. */
    @Override
    protected boolean shouldCommitOnGlobalRollbackOnly() {
        Transaction current = current();
        return current == null || !TransactionControl.of(current).isMarkedByApplication();
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        try {
            super.doCommit(status);
        } catch (UnexpectedRollbackException rolledBack) {
            throw failures.translate(rolledBack);
        }
    }

    private TransactionControl control() {
        Transaction current = current();
        if (current == null) {
            throw new IllegalTransactionStateException("this thread has no transaction");
        }
        return TransactionControl.of(current);
    }

    private @Nullable Transaction current() {
        try {
            return nemcon.transactionManager().getTransaction();
        } catch (SystemException failed) {
            throw new TransactionSystemException("the transaction of this thread is not known", failed);
        }
    }
}
