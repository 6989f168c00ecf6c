package io.nemcon.spring.scope;

import io.nemcon.client.jta.TransactionControl;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import org.hibernate.FlushMode;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.jdbc.spi.JdbcSessionOwner;

/** What JPA has no method for. Hibernate can do all of it. Loaded only in applications with JPA. */
final class Providers {

    private Providers() {}

    private static boolean isHibernate(EntityManager manager) {
        return Jpa.HAS_HIBERNATE && manager.getDelegate() instanceof SessionImplementor;
    }

    private static SessionImplementor session(EntityManager manager) {
        return (SessionImplementor) manager.getDelegate();
    }

    /** Keeps the commit from writing its entities. Returns false if the provider can't do that. */
    static boolean stopWriting(EntityManager manager) {
        if (isHibernate(manager)) {
            session(manager).setHibernateFlushMode(FlushMode.MANUAL);
        }
        return isHibernate(manager);
    }

    /** Keeps no copy of the entities that are loaded, as Spring's JpaTransactionManager does in a read-only transaction. */
    static void loadReadOnly(EntityManager manager) {
        if (isHibernate(manager)) {
            session(manager).setDefaultReadOnly(true);
        }
    }

    /** Keeps rows that another entity manager of the transaction has written out of the shared cache. */
    static void cacheOnlyCommittedRows(EntityManager manager, TransactionControl transaction) {
        if (transaction.hasChangedRows()) {
            manager.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        }
    }

    /** Whether it has joined the transaction. Hibernate would answer JPA's own question by joining. */
    static boolean hasJoined(EntityManager manager) {
        return isHibernate(manager) ? session(manager).isTransactionInProgress() : manager.isJoinedToTransaction();
    }

    /** Does now what the commit would do, such as checking optimistic locks, which clearing it would drop. */
    static void beforeCompletion(EntityManager manager) {
        if (isHibernate(manager)) {
            ((JdbcSessionOwner) manager.getDelegate()).beforeTransactionCompletion();
        }
    }

    /** Writes its changes if the commit would. */
    static void flushLikeCommit(EntityManager manager) {
        if (!isHibernate(manager)) {
            manager.flush();
        }
        beforeCompletion(manager);
    }

    static boolean mayHaveEntities(EntityManager manager) {
        return !isHibernate(manager) || session(manager).getStatistics().getEntityCount() > 0;
    }

    static boolean isKnownToBeDirty(EntityManager manager) {
        return isHibernate(manager) && session(manager).isDirty();
    }
}
