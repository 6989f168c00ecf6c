package io.nemcon.client.jta.internal;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.Risks;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls back the transactions that a web request, an asynchronous method or a job leaves open, as an application server
 * does. Otherwise the next work of the pooled thread would join them, and seem to commit. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // Owners and a framework's transaction objects are identities.
public final class UnfinishedTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedTransactions.class);

    /** @param scope the framework's object for the transaction */
    private record Open(Object scope, Runnable rollback) {}

    /** @param outer the call that this one runs in, as a task does that its executor has rejected */
    private record Call(
            Object owner,
            boolean hadTransaction,
            List<Open> open,
            @Nullable Call outer) {}

    private final RiskRegistry risks;
    private final TransactionManager transactions;

    @SuppressWarnings("ThreadLocalUsage") // A process may have several clients.
    private final ThreadLocal<@Nullable Call> ofThread = new ThreadLocal<>();

    public UnfinishedTransactions(TransactionManager transactions, Risks risks) {
        this.risks = RiskRegistry.of(risks);
        this.transactions = transactions;
    }

    public void beforeCall(Object owner) {
        boolean hasTransaction = current() != null;
        ofThread.set(new Call(owner, hasTransaction, new ArrayList<>(1), ofThread.get()));
    }

    /** @param rollback ends it through the framework, which then also clears what it has bound to the thread */
    public void onBegin(Object scope, Runnable rollback) {
        Call call = ofThread.get();
        if (call != null) {
            call.open().add(new Open(scope, rollback));
        }
    }

    public void onEnd(Object scope) {
        for (Call call = ofThread.get(); call != null; call = call.outer()) {
            call.open().removeIf(open -> open.scope() == scope);
        }
    }

    public void afterCall(Object owner, String method) {
        Call call = ofThread.get();
        if (call == null || call.owner() != owner) {
            return;
        }
        Call outer = call.outer();
        if (outer == null) {
            ofThread.remove();
        } else {
            ofThread.set(outer);
        }
        if (call.open().isEmpty() && !hasLeftOne(call)) {
            return;
        }
        risks.report(
                RiskKind.UNFINISHED_TRANSACTION,
                method,
                "a call of " + method + " has left a transaction open, which Nemcon has rolled back");
        for (int i = call.open().size() - 1; i >= 0; i--) {
            try {
                call.open().get(i).rollback().run();
            } catch (RuntimeException failed) {
                LOG.warn("the framework could not roll back a transaction that {} has left open", method, failed);
            }
        }
        try {
            if (hasLeftOne(call)) {
                transactions.rollback();
            }
        } catch (SystemException | RuntimeException failed) {
            LOG.warn("a transaction that {} has left open could not be rolled back", method, failed);
        }
    }

    private @Nullable Transaction current() {
        try {
            return transactions.getTransaction();
        } catch (SystemException unknown) {
            throw new IllegalStateException("the thread's transaction is not known", unknown);
        }
    }

    private boolean hasLeftOne(Call call) {
        Transaction current = call.hadTransaction() ? null : current();
        return current != null && !TransactionControl.of(current).isJoined();
    }
}
