package io.nemcon.spring.scope;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What Spring keeps on a thread for its transaction, taken off that thread.
 *
 * @param synchronizations null if synchronization was not active
 */
public record ThreadState(
        Map<Object, Object> resources,
        @Nullable List<TransactionSynchronization> synchronizations,
        boolean active,
        boolean readOnly,
        @Nullable String name,
        @Nullable Integer isolation) {

    /** The state with which a transaction begins. */
    public static final ThreadState BEGUN = new ThreadState(Map.of(), List.of(), true, false, null, null);

    /** Takes the state off the calling thread, except for the resources with these keys. */
    public static ThreadState take(Set<Object> keptKeys) {
        Map<Object, Object> resources = new HashMap<>(TransactionSynchronizationManager.getResourceMap());
        resources.keySet().removeAll(keptKeys);
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
        ThreadState state = new ThreadState(
                resources,
                TransactionSynchronizationManager.isSynchronizationActive()
                        ? TransactionSynchronizationManager.getSynchronizations()
                        : null,
                TransactionSynchronizationManager.isActualTransactionActive(),
                TransactionSynchronizationManager.isCurrentTransactionReadOnly(),
                TransactionSynchronizationManager.getCurrentTransactionName(),
                TransactionSynchronizationManager.getCurrentTransactionIsolationLevel());
        TransactionSynchronizationManager.clear();
        return state;
    }

    ThreadState withSynchronizations(List<TransactionSynchronization> others) {
        return new ThreadState(resources, others, active, readOnly, name, isolation);
    }

    /** Puts the state on the calling thread, which must have no active synchronization. */
    public void restore() {
        resources.forEach((key, resource) -> {
            if (!TransactionSynchronizationManager.hasResource(key)) {
                TransactionSynchronizationManager.bindResource(key, resource);
            }
        });
        if (synchronizations != null) {
            TransactionSynchronizationManager.initSynchronization();
            synchronizations.forEach(TransactionSynchronizationManager::registerSynchronization);
        }
        TransactionSynchronizationManager.setActualTransactionActive(active);
        TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
        TransactionSynchronizationManager.setCurrentTransactionName(name);
        TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
    }
}
