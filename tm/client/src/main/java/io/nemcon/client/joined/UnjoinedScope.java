package io.nemcon.client.joined;

import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.transaction.ThreadTransactions;
import org.jspecify.annotations.Nullable;

/** Refuses database work on a thread that serves a transactional request, but has not joined that transaction. */
final class UnjoinedScope implements JoinedScope {

    private final ThreadTransactions threadTransactions;

    UnjoinedScope(ThreadTransactions threadTransactions, String reason) {
        this.threadTransactions = threadTransactions;
        threadTransactions.setWorkRefusalReason(reason);
    }

    @Override
    public @Nullable TransactionContext context() {
        return null;
    }

    @Override
    public void setRollbackOnly() {
        // There is nothing to roll back.
    }

    @Override
    public void close() {
        threadTransactions.setWorkRefusalReason(null);
    }
}
