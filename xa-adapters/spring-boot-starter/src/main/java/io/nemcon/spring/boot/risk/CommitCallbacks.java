package io.nemcon.spring.boot.risk;

import io.nemcon.spring.boot.code.ApplicationPackages;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.util.List;
import org.hibernate.Session;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Watches the callbacks after a commit for work that is lost without the caller's knowledge. Spring only logs the
 * exception of an event listener, and changes of entities stay in the entity manager, because no transaction flushes them.
 */
final class CommitCallbacks {
    private static final String EVENTS = TransactionalApplicationListener.class.getPackageName() + ".";
    private static final String TRANSACTION_REQUIRED = "jakarta.persistence.TransactionRequiredException";

    private static final ClassLoader LOADER = CommitCallbacks.class.getClassLoader();
    private static final boolean HAS_HIBERNATE = ClassUtils.isPresent("org.hibernate.Session", LOADER)
            && ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder", LOADER);

    private CommitCallbacks() {}

    /** Wraps the application's callbacks and event listeners of the transaction that has just committed. */
    static void watch(Work work, ApplicationPackages application) {
        List<TransactionSynchronization> all = TransactionSynchronizationManager.getSynchronizations();
        if (all.stream().noneMatch(callback -> isOf(application, callback))) {
            return;
        }
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.initSynchronization();
        for (TransactionSynchronization callback : all) {
            TransactionSynchronizationManager.registerSynchronization(
                    isOf(application, callback) ? new Watched(callback, work) : callback);
        }
    }

    private static boolean isOf(ApplicationPackages application, TransactionSynchronization callback) {
        String type = callback.getClass().getName();
        return application.contain(type) || type.startsWith(EVENTS);
    }

    /** Has only the methods that Spring can still call after the commit. */
    private record Watched(TransactionSynchronization callback, Work work) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return callback.getOrder();
        }

        @Override
        public void suspend() {
            callback.suspend();
        }

        @Override
        public void resume() {
            callback.resume();
        }

        @Override
        public void flush() {
            callback.flush();
        }

        @Override
        public void afterCommit() {
            run(callback::afterCommit);
        }

        @Override
        public void afterCompletion(int status) {
            run(() -> callback.afterCompletion(status));
        }

        private void run(Runnable step) {
            boolean hadChanges = HAS_HIBERNATE && Sessions.haveChanges();
            try {
                work.runCallback(step);
            } catch (RuntimeException | Error failed) {
                Throwable cause = failed instanceof InvalidDataAccessApiUsageException ? failed.getCause() : failed;
                if (cause != null && cause.getClass().getName().equals(TRANSACTION_REQUIRED)) {
                    onLostWrite();
                } else {
                    work.onFailure(
                            callback.getClass().getName(),
                            "a callback after the commit has thrown "
                                    + failed.getClass().getName());
                }
                throw failed;
            }
            if (HAS_HIBERNATE && !hadChanges && Sessions.haveChanges()) {
                onLostWrite();
            }
        }

        private void onLostWrite() {
            work.onFailure(
                    callback.getClass().getName(),
                    "a callback after the commit has changed entities without a transaction, so that JPA does not write"
                            + " them");
        }
    }

    /** Loaded only in applications with Hibernate. Other providers do not tell whether they have changes. */
    private static final class Sessions {
        static boolean haveChanges() {
            return TransactionSynchronizationManager.getResourceMap().values().stream()
                    .anyMatch(bound -> bound instanceof EntityManagerHolder holder && hasChanges(holder));
        }

        private static boolean hasChanges(EntityManagerHolder holder) {
            try {
                EntityManager manager = holder.getEntityManager();
                return manager.isOpen() && manager.getDelegate() instanceof Session session && session.isDirty();
            } catch (IllegalStateException | PersistenceException doesNotTell) {
                return false;
            }
        }
    }
}
