package io.nemcon.spring.boot.transaction;

import io.nemcon.client.risk.RiskRefusedException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks a transaction as that of a message listener, whose outermost methods would otherwise commit by themselves. Used
 * by the listener's thread.
 */
public final class ListenerScope extends ResourceHolderSupport {
    /** Tells the listener from others. */
    final String listener;

    final Consumer<RiskRefusedException> onRefusal;
    private boolean isInMethod;

    private ListenerScope(String listener, Consumer<RiskRefusedException> onRefusal) {
        this.listener = listener;
        this.onRefusal = onRefusal;
    }

    /** Marks the transaction that Spring has just begun on this thread. The mark is suspended and ends with it. */
    public static void open(String listener, Consumer<RiskRefusedException> onRefusal) {
        if (TransactionSynchronizationManager.isSynchronizationActive() && current() == null) {
            ListenerScope scope = new ListenerScope(listener, onRefusal);
            TransactionSynchronizationManager.bindResource(ListenerScope.class, scope);
            TransactionSynchronizationManager.registerSynchronization(
                    new ResourceHolderSynchronization<>(scope, ListenerScope.class) {});
        }
    }

    static @Nullable ListenerScope current() {
        return (ListenerScope) TransactionSynchronizationManager.getResource(ListenerScope.class);
    }

    boolean isOutsideMethods() {
        return !isInMethod;
    }

    void enter(MethodScope outermost) {
        isInMethod = true;
        outermost.atEnd(succeeded -> isInMethod = false);
    }
}
