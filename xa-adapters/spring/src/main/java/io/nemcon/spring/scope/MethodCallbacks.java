package io.nemcon.spring.scope;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The synchronizations of a method that ends before its transaction, and the resources that they bind to the thread. As
 * in a transaction of its own, the method begins without any, and its end runs their callbacks before the commit. Only
 * the callbacks after the commit wait for the transaction. Used by that method's thread.
 */
public final class MethodCallbacks {

    private final boolean readOnly;

    /** Those from before the method that are suspended during it, and those that are not. */
    private final List<TransactionSynchronization> suspended = new ArrayList<>(0);

    private final List<TransactionSynchronization> shared = new ArrayList<>(1);

    private final Set<Object> earlierKeys;
    private final ThreadState outside;
    private boolean calledBeforeCompletion;

    /** Sets the thread's synchronizations aside, and gives it the name and the settings of the method. */
    public MethodCallbacks(TransactionDefinition method) {
        readOnly = method.isReadOnly();
        Synchronizations.all().forEach(one -> (staysInMethods(one) ? shared : suspended).add(one));
        suspended.forEach(TransactionSynchronization::suspend);
        shared.add(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                calledBeforeCompletion = true; // by Spring, if nothing else had synchronizations on this thread
            }
        });
        earlierKeys =
                new HashSet<>(TransactionSynchronizationManager.getResourceMap().keySet());
        outside = ThreadState.take(earlierKeys);
        int isolation = method.getIsolationLevel();
        Integer level = isolation == TransactionDefinition.ISOLATION_DEFAULT ? null : isolation;
        new ThreadState(Map.of(), shared, true, readOnly, method.getName(), level).restore();
    }

    /** Without Nemcon, the resources of another manager and the session of a listener are bound without a synchronization. */
    private static boolean staysInMethods(TransactionSynchronization one) {
        return one instanceof BoundResource || one.getClass().getName().startsWith("org.springframework.jms.");
    }

    /** Whether the method has registered more than the synchronizations by which connections and sessions are closed. */
    boolean mayUseEntitiesAfterCommit() {
        return own().stream()
                .anyMatch(one -> !(one instanceof ResourceHolderSynchronization)
                        && one.getClass().getEnclosingClass() != DataSourceUtils.class
                        && !one.getClass().getName().startsWith("org.mybatis."));
    }

    private List<TransactionSynchronization> own() {
        return Synchronizations.all().stream()
                .filter(one -> !(one instanceof BoundResource) && !shared.contains(one))
                .toList();
    }

    /** Runs the callbacks before the commit. One that throws makes the method fail. */
    public void beforeCommit() {
        own().forEach(one -> one.beforeCommit(readOnly));
        if (Jpa.IS_PRESENT && !readOnly) {
            BoundEntityManagers.flush();
        }
        beforeCompletion();
    }

    private void beforeCompletion() {
        if (!calledBeforeCompletion) {
            calledBeforeCompletion = true;
            Synchronizations.callEach(own(), TransactionSynchronization::beforeCompletion);
        }
    }

    /**
     * Gives the thread its earlier synchronizations back.
     *
     * @param later completes a synchronization with the transaction
     */
    public void end(boolean succeeded, Consumer<TransactionSynchronization> later) {
        beforeCompletion();
        if (Jpa.IS_PRESENT) {
            BoundEntityManagers.endWithMethod(succeeded);
        }
        List<TransactionSynchronization> own = own();
        ThreadState ofMethod = ThreadState.take(earlierKeys).withSynchronizations(own);
        outside.restore();
        suspended.forEach(TransactionSynchronization::resume);
        if (!own.isEmpty()) {
            DeferredCallbacks.add(ofMethod, succeeded, later);
        }
    }
}
