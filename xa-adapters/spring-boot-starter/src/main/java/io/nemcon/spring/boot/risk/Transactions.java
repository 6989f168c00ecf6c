package io.nemcon.spring.boot.risk;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import org.jspecify.annotations.Nullable;

/** A query of JTA without its checked exception, which Nemcon does not throw. */
final class Transactions {
    private Transactions() {}

    static @Nullable Transaction ofThread(TransactionManager manager) {
        try {
            return manager.getTransaction();
        } catch (SystemException unknown) {
            throw new IllegalStateException("the thread's transaction is not known", unknown);
        }
    }
}
