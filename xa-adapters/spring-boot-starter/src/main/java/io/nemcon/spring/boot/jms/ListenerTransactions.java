package io.nemcon.spring.boot.jms;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;

/**
 * The transactions of a listener container that keeps its consumer. A container takes every TransactionException for a
 * broken connection and closes the consumer, and with it a topic's subscription and its waiting messages. So a
 * transaction that rolled back at its commit is reported as a failure of the listener, whose message comes again.
 */
record ListenerTransactions(PlatformTransactionManager jta) implements PlatformTransactionManager {

    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
        return jta.getTransaction(definition);
    }

    @Override
    public void commit(TransactionStatus status) {
        try {
            jta.commit(status);
        } catch (UnexpectedRollbackException rolledBack) {
            throw new IllegalStateException(
                    "the listener's transaction rolled back, and its message is delivered again. If the listener"
                            + " has caught the exception of a @Transactional method, give that method the propagation"
                            + " REQUIRES_NEW: otherwise its failure rolls back the listener's whole transaction",
                    rolledBack);
        }
    }

    @Override
    public void rollback(TransactionStatus status) {
        jta.rollback(status);
    }
}
