package io.nemcon.spring.boot.joined;

import io.nemcon.client.jta.TransactionControl;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Spring's transaction synchronization for the calls that this process serves in one transaction. It moves from each
 * call's thread to the next, with the resources that are bound to it, and is completed once, with the transaction.
 *
 * <p>Unless the calls have {@link SharedEntityManagers}, each outermost {@code @Transactional} method has an entity
 * manager of its own, as it does without Nemcon. Used by one thread at a time.
 */
public final class JoinedSynchronization {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedSynchronization.class);

    private static final ThreadLocal<@Nullable JoinedSynchronization> OF_THREAD = new ThreadLocal<>();

    private final TransactionManager transactions;
    private final Transaction transaction;
    private final CallResources resources;

    private ThreadState state = ThreadState.BEGUN;
    private @Nullable DefaultTransactionStatus outermostMethod;
    private List<TransactionSynchronization> olderThanMethod = List.of();
    private @Nullable Runnable endIsolation;

    /** The last outermost method of the running call. */
    private @Nullable TransactionDefinition lastMethod;

    private final List<Runnable> endingsOfCall = new ArrayList<>(0);

    private boolean completing;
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
        return () -> {
            try {
                endingsOfCall.forEach(Runnable::run);
                if (!completing) {
                    forgetMethod();
                    closeEntityManagers(true);
                }
            } finally {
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

    boolean isInMethod() {
        return completing || (outermostMethod != null && !outermostMethod.isCompleted());
    }

    /** Whether changes of entities are to be written now. */
    boolean writesEntities() {
        return completing
                || sharesEntityManagers()
                || (outermostMethod != null && isInMethod() && !outermostMethod.isReadOnly());
    }

    /** Whether this is the status of the outermost {@code @Transactional} method that is running. */
    @SuppressWarnings("ReferenceEquality") // each method has a status of its own
    public boolean isOutermost(DefaultTransactionStatus method) {
        return method == outermostMethod;
    }

    /** Without the caller's transaction, the method would begin one of its own, so it gets its isolation level. */
    void beginMethod(DefaultTransactionStatus method, TransactionDefinition definition) {
        forgetMethod();
        lastMethod = definition;
        int isolation = definition.getIsolationLevel();
        outermostMethod = method;
        olderThanMethod = TransactionSynchronizationManager.getSynchronizations();
        if (isolation != TransactionDefinition.ISOLATION_DEFAULT) {
            endIsolation = TransactionControl.of(transaction).requireIsolation(isolation);
        }
    }

    /** Whether this exception has left a method of the running call whose {@code noRollbackFor} names it. */
    public boolean keepsWorkAfter(Throwable thrown) {
        return lastMethod != null && CommitRules.keepWork(lastMethod, thrown);
    }

    private void forgetMethod() {
        outermostMethod = null;
        if (endIsolation != null) {
            endIsolation.run();
            endIsolation = null;
        }
    }

    /** Writes the entities of the outermost method, after its listeners have had their say. */
    void flushEntities(boolean readOnly) {
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        if (!Jpa.IS_PRESENT || sharesEntityManagers() || all.stream().noneMatch(BoundEntityManagers::areResetBy)) {
            return;
        }
        if (BoundEntityManagers.mayHaveEntities()) {
            Synchronizations.runBeforeCommitOfMethod(olderThanMethod, readOnly);
        }
        if (!readOnly) {
            BoundEntityManagers.flush();
        }
    }

    void endMethod(boolean succeeded) {
        forgetMethod();
        closeEntityManagers(succeeded);
    }

    /** Closes the entity managers that Spring has opened so far, and resets that of open-in-view. */
    void closeEntityManagers(boolean succeeded) {
        if (!Jpa.IS_PRESENT || sharesEntityManagers() || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        List<TransactionSynchronization> ofEntityManagers = Synchronizations.remove(BoundEntityManagers::areResetBy);
        if (ofEntityManagers.isEmpty()) {
            return;
        }
        BoundEntityManagers.disableFlushing();
        int status =
                succeeded ? TransactionSynchronization.STATUS_COMMITTED : TransactionSynchronization.STATUS_ROLLED_BACK;
        for (TransactionSynchronization one : ofEntityManagers) {
            call(one, TransactionSynchronization::beforeCompletion);
            call(one, ended -> ended.afterCompletion(status));
        }
        BoundEntityManagers.disableFlushing();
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
            if (status == Status.STATUS_COMMITTED) {
                callAll(TransactionSynchronization::afterCommit);
            }
            List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
            TransactionSynchronizationManager.clearSynchronization();
            all.forEach(one -> call(one, ended -> ended.afterCompletion(statusInSpring(status))));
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
        completing = true;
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
            callAll(TransactionSynchronization::beforeCompletion);
        }
    }

    private void callAll(Consumer<TransactionSynchronization> callback) {
        TransactionSynchronizationManager.getSynchronizations().forEach(one -> call(one, callback));
    }

    private void call(TransactionSynchronization synchronization, Consumer<TransactionSynchronization> callback) {
        try {
            callback.accept(synchronization);
        } catch (Throwable thrown) { // The others have to be called all the same.
            LOG.error("{}: the synchronization {} threw an exception", transaction, synchronization, thrown);
        }
    }
}
