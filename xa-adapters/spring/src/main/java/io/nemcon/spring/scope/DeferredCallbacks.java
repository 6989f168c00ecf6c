package io.nemcon.spring.scope;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Completes the synchronizations of methods that have ended before their transaction, one method after the other, each
 * with the resources that it had bound. Used by one thread at a time.
 */
final class DeferredCallbacks implements TransactionSynchronization {

    /** @param succeeded false if its work is rolled back, even if the transaction commits */
    private record Ended(ThreadState state, boolean succeeded) {}

    private final List<Ended> methods = new ArrayList<>(1);
    private final Map<Object, Integer> countAtSavepoint = new HashMap<>(2);

    private DeferredCallbacks() {}

    /** @param register is given the synchronization, unless the thread has one already */
    static void add(ThreadState method, boolean succeeded, Consumer<TransactionSynchronization> register) {
        for (TransactionSynchronization one : Synchronizations.all()) {
            if (one instanceof DeferredCallbacks known) {
                known.methods.add(new Ended(method, succeeded));
                return;
            }
        }
        DeferredCallbacks first = new DeferredCallbacks();
        first.methods.add(new Ended(method, succeeded));
        register.accept(first);
    }

    /** Without Nemcon, these methods would have completed before the code around them. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
        countAtSavepoint.put(savepoint, methods.size());
    }

    @Override
    public void savepointRollback(Object savepoint) {
        methods.subList(countAtSavepoint.getOrDefault(savepoint, 0), methods.size())
                .replaceAll(undone -> new Ended(undone.state(), false));
    }

    @Override
    public void afterCommit() {
        afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
        List<Ended> all = List.copyOf(methods);
        methods.clear();
        all.forEach(method -> complete(method.state(), method.succeeded() ? status : STATUS_ROLLED_BACK));
    }

    private static void complete(ThreadState method, int status) {
        Set<Object> otherKeys =
                new HashSet<>(TransactionSynchronizationManager.getResourceMap().keySet());
        otherKeys.removeAll(method.resources().keySet());
        ThreadState ofThread = ThreadState.take(otherKeys);
        method.restore();
        Synchronizations.complete(status);
        ThreadState.take(otherKeys);
        ofThread.restore();
    }
}
