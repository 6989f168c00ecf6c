package io.nemcon.spring.boot.transaction;

import io.nemcon.spring.boot.joined.BoundResource;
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

    static MethodScope of(DefaultTransactionStatus status) {
        return status.hasTransaction() ? of(status.getTransaction()) : new MethodScope();
    }

    static MethodScope of(Object transaction) {
        return ((NestableTransaction) transaction).scope();
    }

    /** Returns what makes bound resources end with this method. Its synchronization ends those that it does not. */
    static Consumer<BoundResource> ownerFor(DefaultTransactionStatus status) {
        return resource -> {
            if (status.isNewTransaction()) {
                resource.outlastCallbacks();
            }
            if (status.isNewTransaction() || !status.isNewSynchronization()) {
                of(status).atEnd(succeeded -> resource.close());
            }
        };
    }

    void beforeEnd(Runnable writer) {
        writers.add(writer);
    }

    void atEnd(Consumer<Boolean> ending) {
        endings.push(ending);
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
