package io.nemcon.spring.boot.locking;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.lock.LockException;
import io.nemcon.spring.scope.BoundResource;
import io.nemcon.spring.support.EarlyPostProcessor;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.core.PriorityOrdered;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Keeps the sessions that Spring has bound to a thread from answering with what they read before that thread got a
 * lock. The nested classes are loaded only if the application has their library. Thread-safe.
 */
final class FreshReads implements EarlyPostProcessor, PriorityOrdered {

    private final boolean hasMyBatis =
            isPresent("org.mybatis.spring.SqlSessionHolder") && isPresent("org.apache.ibatis.session.SqlSession");
    private final boolean hasJpa = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    private final boolean hasHibernate = isPresent("org.hibernate.engine.spi.SessionImplementor");

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, FreshReads.class.getClassLoader());
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Nemcon nemcon && (hasMyBatis || hasJpa)) {
            nemcon.locks().addGrantListener(() -> onGrant(nemcon));
        }
        return bean;
    }

    private void onGrant(Nemcon nemcon) {
        for (Object resource :
                List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
            if (hasMyBatis) {
                MyBatis.clearCache(resource);
            }
            if (hasJpa
                    && (!(resource instanceof BoundResource.Value bound)
                            || bound.owner().holdsEntities())) {
                Jpa.renew(resource, hasHibernate, nemcon);
            }
        }
    }

    private static final class MyBatis {

        static void clearCache(Object resource) {
            if (resource instanceof SqlSessionHolder holder) {
                holder.getSqlSession().clearCache();
            }
        }
    }

    private static final class Jpa {

        static void renew(Object resource, boolean hasHibernate, Nemcon nemcon) {
            EntityManager manager = resource instanceof EntityManagerHolder holder ? managerOf(holder) : null;
            if (manager == null || !manager.isOpen()) {
                return;
            }
            if (hasHibernate && LoadedEntities.isOfHibernate(manager)) {
                renewOrRefuse(manager);
            } else if (hasUsedADatabase(nemcon)) {
                throw new LockException(
                        LockException.Kind.TOO_LATE,
                        "the persistence context may have entities from before the lock, and only Hibernate's can be"
                                + " checked; take the lock before the transaction uses JPA");
            }
        }

        private static void renewOrRefuse(EntityManager manager) {
            try {
                LoadedEntities.renew(manager);
            } catch (PersistenceException | LinkageError failed) {
                throw new LockException(
                        LockException.Kind.TOO_LATE,
                        "the entities that were loaded before the lock could not be compared with the database ("
                                + failed + "); take the lock before they are loaded",
                        failed);
            }
        }

        private static boolean hasUsedADatabase(Nemcon nemcon) {
            try {
                Transaction transaction = nemcon.transactionManager().getTransaction();
                return transaction != null && TransactionControl.of(transaction).hasBranches();
            } catch (SystemException unknown) {
                return true;
            }
        }

        private static @Nullable EntityManager managerOf(EntityManagerHolder holder) {
            try {
                return holder.getEntityManager();
            } catch (IllegalStateException onlyAStatelessSession) {
                return null;
            }
        }
    }
}
