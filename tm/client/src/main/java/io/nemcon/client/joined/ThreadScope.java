package io.nemcon.client.joined;

import io.nemcon.client.context.JoinListener;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.Lifecycle;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.ThreadTransactions;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.SystemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scope in which a thread works in a joined transaction. Closing it restores the thread's previous state. Used by
 * that thread only.
 */
final class ThreadScope implements JoinedScope {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadScope.class);

    private final Thread thread = Thread.currentThread();
    private final ThreadTransactions threadTransactions;
    private final TransactionContext context;
    private final GlobalTransaction transaction;
    private final Runnable onClose;
    private final @Nullable GlobalTransaction previousTransaction;
    private final int previousTimeoutSeconds;
    private final Deque<Runnable> listenerCleanups = new ArrayDeque<>(1);
    private @Nullable NumberedCall call;
    private BooleanSupplier changedNothing = () -> false;
    private Runnable finalCleanup = () -> {};
    private boolean closed;

    ThreadScope(
            ThreadTransactions threadTransactions,
            TransactionContext context,
            GlobalTransaction transaction,
            Runnable onClose) {
        this.threadTransactions = threadTransactions;
        this.context = context;
        this.transaction = transaction;
        this.onClose = onClose;
        this.previousTransaction = threadTransactions.current();
        this.previousTimeoutSeconds = threadTransactions.timeoutSeconds();
        if (previousTransaction != transaction) {
            threadTransactions.setCurrent(transaction);
            transaction.associateThread();
        }
    }

    /** Calls the listeners, unless the thread had the transaction before. If one fails, the scope is closed. */
    void notifyOfJoin(List<JoinListener> listeners) {
        if (previousTransaction == transaction) {
            return;
        }
        transaction.calls().countJoin();
        try {
            listeners.forEach(listener -> listenerCleanups.push(listener.joined()));
        } catch (Throwable failed) {
            close();
            throw failed;
        }
    }

    /** Sets an action that runs on close after the listeners' cleanups, even if one of them fails. */
    void setFinalCleanup(Runnable action) {
        finalCleanup = action;
    }

    /** Sets the incoming call that this scope serves, with the participants that the caller knows of. */
    void setServedCall(NumberedCall served, List<Participant> participants) {
        call = served;
        changedNothing = transaction.work().writeCounts().watchPlainReads();
        transaction.calls().outgoing().onIncomingCall(participants);
    }

    @Override
    public @Nullable Receipt receipt() {
        return call == null
                ? null
                : new Receipt(
                        call.number(),
                        Receipt.Kind.JOINED,
                        transaction.calls().outgoing().participants().all(Set.of()),
                        changedNothing.getAsBoolean());
    }

    @Override
    public void setRollbackOnly(String failed, Throwable failure) {
        transaction
                .lifecycle()
                .markRollbackOnlyOrThrow(
                        new RollbackCause(Reason.APPLICATION, failed + " failed: " + failure, failure),
                        Lifecycle.RollbackMark.BY_APPLICATION);
    }

    GlobalTransaction transaction() {
        return transaction;
    }

    @Override
    public TransactionContext context() {
        return context;
    }

    @Override
    public void setRollbackOnly() {
        transaction.setRollbackOnly();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        if (Thread.currentThread() != thread) {
            throw new IllegalStateException(transaction + " was joined by thread " + thread.getName()
                    + ", and only that thread may close its JoinedScope");
        }
        closed = true;
        try {
            runCleanupsAndDissociate();
        } finally {
            threadTransactions.setCurrent(previousTransaction);
            threadTransactions.setTimeoutSeconds(previousTimeoutSeconds);
            finalCleanup.run();
            onClose.run();
        }
    }

    private void runCleanupsAndDissociate() {
        try {
            listenerCleanups.forEach(Runnable::run);
            if (call != null) {
                transaction.calls().outgoing().reportSharedDatabases();
            }
        } catch (Throwable failed) {
            transaction.markForRollback(
                    new RollbackCause(Reason.APPLICATION, "the end of a call failed: " + failed, failed));
            throw failed;
        } finally {
            dissociateOrRollBackLeaked(threadTransactions.current());
        }
    }

    private void dissociateOrRollBackLeaked(@Nullable GlobalTransaction current) {
        if (current == transaction) {
            if (previousTransaction != transaction) {
                transaction.dissociateThread();
            }
        } else if (current != null && current != previousTransaction) {
            LOG.warn("{} was begun while the thread was in {}, and left open; it is rolled back", current, transaction);
            try {
                current.jta().rollback();
            } catch (SystemException | IllegalStateException failure) {
                LOG.warn("{} was left open, and could not be rolled back", current, failure);
            }
        }
    }
}
