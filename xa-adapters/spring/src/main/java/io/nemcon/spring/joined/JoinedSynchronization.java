package io.nemcon.spring.joined;

import io.nemcon.spring.scope.BoundEntityManagers;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.Scope;
import io.nemcon.spring.scope.Synchronizations;
import io.nemcon.spring.scope.ThreadState;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Spring's transaction synchronization for the calls that this process serves in one transaction. It moves from each
 * call's thread to the next, with the resources that are bound to it, and is completed once, with the transaction.
 *
 * <p>Unless the calls have {@link SharedEntityManagers}, each is a {@link Scope} around its methods. Used by one thread at a time.
 */
public final class JoinedSynchronization {

    private static final ThreadLocal<@Nullable JoinedSynchronization> OF_THREAD = new ThreadLocal<>();

    private final TransactionManager transactions;
    private final Transaction transaction;
    private final CallResources resources;

    private ThreadState state = ThreadState.BEGUN;
    /** The last outermost method of the running call. */
    private @Nullable TransactionDefinition lastMethod;

    private final List<Runnable> endingsOfCall = new ArrayList<>(0);

    private boolean calledBeforeCompletion;

    JoinedSynchronization(TransactionManager transactions, Transaction transaction, CallResources resources) {
        this.resources = resources;
        this.transactions = transactions;
        this.transaction = transaction;
    }

    /** Returns that of the calling thread; null if it serves no call, or has suspended the call's transaction. */
    public static @Nullable JoinedSynchronization current() {
        JoinedSynchronization own = OF_THREAD.get();
        try {
            return own != null && own.transaction.equals(own.transactions.getTransaction()) ? own : null;
        } catch (SystemException unknown) {
            throw new IllegalStateException("the thread's transaction could not be determined", unknown);
        }
    }

    /** Puts it on the calling thread, which has no active synchronization. Returns what takes it off again. */
    Runnable enter() {
        return enter(resources);
    }

    private Runnable enter(CallResources bound) {
        JoinedSynchronization outer = OF_THREAD.get();
        Set<Object> ofThread =
                new HashSet<>(TransactionSynchronizationManager.getResourceMap().keySet());
        state.restore();
        lastMethod = null;
        Runnable unbind = bound.bind();
        OF_THREAD.set(this);
        Scope scope = sharesEntityManagers()
                ? null
                : Scope.open(transactions, transaction, Scope.Kind.SURROUNDING, "a call", true);
        return () -> {
            try {
                if (scope != null) {
                    scope.abandonInner();
                }
                endingsOfCall.forEach(Runnable::run);
                if (scope != null && Jpa.IS_PRESENT) {
                    BoundEntityManagers.reset();
                }
            } finally {
                if (scope != null) {
                    scope.close();
                }
                endingsOfCall.clear();
                unbind.run();
                state = ThreadState.take(ofThread);
                OF_THREAD.set(outer);
            }
        };
    }

    /** Runs this on the thread of the running call when that ends. The commit waits for it. */
    public void atEndOfCall(Runnable ending) {
        endingsOfCall.add(ending);
    }

    // ---- @Transactional methods

    /** Whether the entity managers last as long as the transaction. */
    public boolean sharesEntityManagers() {
        return resources.hasEntityManagers();
    }

    /** Called when an outermost method of the running call begins. */
    public void onMethod(TransactionDefinition definition) {
        lastMethod = definition;
    }

    /** Whether this exception has left a method of the running call whose {@code noRollbackFor} names it. */
    public boolean keepsWorkAfter(Throwable thrown) {
        return lastMethod != null && CommitRules.keepWork(lastMethod, thrown);
    }

    // ---- completion

    /** Runs the callbacks before the commit. One that throws makes the transaction roll back. */
    void beforeCommit() {
        complete(resources, () -> {
            TransactionSynchronizationManager.getSynchronizations().forEach(one -> one.beforeCommit(false));
            beforeCompletion();
        });
    }

    /** @param status as Jakarta Transactions defines it */
    void afterCompletion(int status) {
        complete(CallResources.NONE, () -> {
            beforeCompletion();
            Synchronizations.complete(statusInSpring(status));
        });
    }

    private static int statusInSpring(int status) {
        return switch (status) {
            case Status.STATUS_COMMITTED -> TransactionSynchronization.STATUS_COMMITTED;
            case Status.STATUS_ROLLEDBACK -> TransactionSynchronization.STATUS_ROLLED_BACK;
            default -> TransactionSynchronization.STATUS_UNKNOWN;
        };
    }

    /** After a call back to the caller, the completing thread has a synchronization of its own, which is set aside. */
    private void complete(CallResources bound, Runnable callbacks) {
        ThreadState ofThread = ThreadState.take(Set.of());
        Runnable leave = enter(bound);
        try {
            callbacks.run();
        } finally {
            leave.run();
            ofThread.restore();
        }
    }

    private void beforeCompletion() {
        if (!calledBeforeCompletion) {
            calledBeforeCompletion = true;
            Synchronizations.callEach(
                    TransactionSynchronizationManager.getSynchronizations(),
                    TransactionSynchronization::beforeCompletion);
        }
    }
}
