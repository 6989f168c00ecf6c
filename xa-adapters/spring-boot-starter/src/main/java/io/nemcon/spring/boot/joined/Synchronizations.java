package io.nemcon.spring.boot.joined;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Changes the synchronizations that Spring keeps on the calling thread, to which its own API can only add. */
final class Synchronizations {

    private Synchronizations() {}

    /** Removes those that match, and returns them. */
    static List<TransactionSynchronization> remove(Predicate<TransactionSynchronization> unwanted) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return List.of();
        }
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        List<TransactionSynchronization> removed = all.stream().filter(unwanted).toList();
        if (!removed.isEmpty()) {
            set(all.stream().filter(unwanted.negate()).toList());
        }
        return removed;
    }

    private static void set(List<TransactionSynchronization> all) {
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.initSynchronization();
        all.forEach(TransactionSynchronizationManager::registerSynchronization);
    }

    /**
     * Runs {@code beforeCommit} of the listeners that a method has registered, because they may still change the
     * entities that are written at its end. The commit does not run it again. MyBatis is left out, because it would
     * publish uncommitted rows in its second-level cache.
     */
    static void runBeforeCommitOfMethod(List<TransactionSynchronization> olderThanMethod, boolean readOnly) {
        Set<TransactionSynchronization> older = Collections.newSetFromMap(new IdentityHashMap<>());
        older.addAll(olderThanMethod);
        Predicate<TransactionSynchronization> isListener = one -> !older.contains(one)
                && !(one instanceof BoundResource || one instanceof CalledBeforeCommit)
                && !BoundEntityManagers.areResetBy(one)
                && !one.getClass().getName().startsWith("org.mybatis.");
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        List<TransactionSynchronization> listeners =
                all.stream().filter(isListener).toList();
        if (!listeners.isEmpty()) {
            set(all.stream()
                    .map(one -> isListener.test(one) ? new CalledBeforeCommit(one) : one)
                    .toList());
            listeners.forEach(one -> one.beforeCommit(readOnly));
        }
    }

    /** Passes on all calls but {@code beforeCommit}. */
    private record CalledBeforeCommit(TransactionSynchronization listener) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return listener.getOrder();
        }

        @Override
        public void suspend() {
            listener.suspend();
        }

        @Override
        public void resume() {
            listener.resume();
        }

        @Override
        public void flush() {
            listener.flush();
        }

        @Override
        public void savepoint(Object savepoint) {
            listener.savepoint(savepoint);
        }

        @Override
        public void savepointRollback(Object savepoint) {
            listener.savepointRollback(savepoint);
        }

        @Override
        public void beforeCompletion() {
            listener.beforeCompletion();
        }

        @Override
        public void afterCommit() {
            listener.afterCommit();
        }

        @Override
        public void afterCompletion(int status) {
            listener.afterCompletion(status);
        }
    }
}
