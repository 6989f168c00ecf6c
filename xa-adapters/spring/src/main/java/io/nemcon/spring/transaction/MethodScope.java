package io.nemcon.spring.transaction;

import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.scope.BoundResource;
import io.nemcon.spring.scope.MethodCallbacks;
import io.nemcon.spring.scope.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** What has to be done when one transactional method ends. Used by that method's thread. */
final class MethodScope {

    /** Writes changes that are still in memory, if the method ends before its transaction does. */
    private final List<Runnable> writers = new ArrayList<>(0);

    /** Is told whether the method has succeeded. The latest comes first. */
    private final Deque<Consumer<Boolean>> endings = new ArrayDeque<>(0);

    /** Null unless the method runs in a transaction of its own, although Spring takes it for a participant. */
    @Nullable
    TransactionStatus ownTransaction;

    /** Null unless the method is an outermost one, or surrounds such methods. */
    @Nullable
    Scope scope;

    /** Null unless it is an outermost method that ends before its transaction. */
    @Nullable
    MethodCallbacks callbacks;

    /** Null unless it is such a method with the propagation NESTED. */
    TransactionControl.@Nullable Point savepoint;

    /** Whether it is such a method, and has to throw if the transaction is marked for rollback during it. */
    boolean reportsRollback;

    /** What the scope around it does after it has failed. */
    Runnable afterFailure = () -> {};

    /** Spring takes an outermost NESTED method for a new transaction, although it only has a savepoint. */
    static boolean hasBegunTransaction(DefaultTransactionStatus status) {
        return status.isNewTransaction() && !status.isNested();
    }

    static MethodScope of(DefaultTransactionStatus status) {
        return status.hasTransaction() ? of(status.getTransaction()) : new MethodScope();
    }

    static MethodScope of(Object transaction) {
        return ((NestableTransaction) transaction).scope();
    }

    /** Returns what makes bound resources end with this method. Without a transaction, its synchronization does. */
    static Consumer<BoundResource> ownerFor(DefaultTransactionStatus status) {
        return resource -> {
            if (status.hasTransaction()) {
                resource.outlastCallbacks();
                of(status).undoAtEnd(resource::close);
            }
        };
    }

    void beforeEnd(Runnable writer) {
        writers.add(writer);
    }

    void atEnd(Consumer<Boolean> ending) {
        endings.push(ending);
    }

    void undoAtEnd(Runnable undo) {
        atEnd(succeeded -> undo.run());
    }

    void abandonInnerMethods() {
        if (scope != null) {
            scope.abandonInner();
        }
    }

    void writeChanges() {
        writers.forEach(Runnable::run);
    }

    /** Runs each ending once, even if others fail. */
    void end(boolean succeeded) {
        Consumer<Boolean> ending = endings.poll();
        if (ending != null) {
            try {
                ending.accept(succeeded);
            } finally {
                end(succeeded);
            }
        }
    }
}
