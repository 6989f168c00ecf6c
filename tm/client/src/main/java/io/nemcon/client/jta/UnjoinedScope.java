package io.nemcon.client.jta;

import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import org.jspecify.annotations.Nullable;

/** Keeps a thread from working by itself while it serves a request that was sent in a transaction. */
final class UnjoinedScope implements JoinedScope {

    private final ThreadTransactions threads;

    UnjoinedScope(ThreadTransactions threads, String why) {
        this.threads = threads;
        threads.refuseWork(why);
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
        threads.refuseWork(null);
    }
}
