package io.nemcon.client.jta;

import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.ThreadTransactions;
import io.nemcon.client.transaction.ThreadTransactions.Association;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each transaction of a container's manager one of Nemcon's, when Nemcon is first used in it. That one is kept in the
 * container's registry, and so is suspended, resumed and passed to other threads with the outer one. Thread-safe.
 */
final class OuterTransactions implements Supplier<@Nullable Association> {

    private final NemconTransactionManager inner;
    private final TransactionManager manager;
    private final TransactionSynchronizationRegistry registry;

    OuterTransactions(
            NemconTransactionManager inner, TransactionManager manager, TransactionSynchronizationRegistry registry) {
        this.inner = inner;
        this.manager = manager;
        this.registry = registry;
    }

    @Override
    public @Nullable Association get() {
        int status = registry.getTransactionStatus();
        if (status == Status.STATUS_NO_TRANSACTION || status == Status.STATUS_COMMITTED) {
            return null;
        }
        if (registry.getResource(this) instanceof Part known) {
            return known;
        }
        Part part = new Part();
        if (status == Status.STATUS_ACTIVE) {
            registry.putResource(this, part);
            part.begin();
        }
        return part;
    }

    private final class Part implements Association {

        private final OnePhaseResource resource = new OnePhaseResource();
        private volatile @Nullable GlobalTransaction associated;

        void begin() {
            ThreadTransactions threads = inner.threadTransactions();
            int ownTimeout = threads.timeoutSeconds();
            try {
                if (!manager.getTransaction().enlistResource(resource)) {
                    throw new SystemException("it has not accepted Nemcon as its resource");
                }
                threads.setTimeoutSeconds(resource.getTransactionTimeout());
                inner.begin();
                resource.complete(inner.requireTransaction("hand to the container"));
            } catch (RollbackException | SystemException | NotSupportedException | RuntimeException failed) {
                resource.fail(failed);
                if (registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    registry.setRollbackOnly();
                }
            } finally {
                threads.setTimeoutSeconds(ownTimeout);
            }
        }

        @Override
        public @Nullable GlobalTransaction transaction() {
            return associated;
        }

        @Override
        public void setTransaction(@Nullable GlobalTransaction transaction) {
            associated = transaction;
        }

        @Override
        public @Nullable String refusal() {
            Exception failure = resource.failure();
            if (failure != null) {
                return "Nemcon could not take part in the container's transaction: " + failure.getMessage();
            }
            return switch (registry.getTransactionStatus()) {
                case Status.STATUS_MARKED_ROLLBACK, Status.STATUS_ROLLING_BACK, Status.STATUS_ROLLEDBACK ->
                    "the container's transaction has timed out, or can only roll back";
                case Status.STATUS_ACTIVE ->
                    resource.hasEnded() ? "Nemcon's part of the container's transaction has ended already" : null;
                default -> null;
            };
        }
    }
}
