package io.nemcon.spring.boot.joined;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;
import org.hibernate.resource.jdbc.spi.JdbcSessionOwner;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The entity managers that Spring has bound to the calling thread, except {@link ScopedEntityManagers}. Loaded only in applications with JPA.
 */
final class BoundEntityManagers {

    private BoundEntityManagers() {}

    /** Writes the changes of those that take part in the transaction. Throws Spring's exceptions, as a commit does. */
    static void flush() {
        all().forEach(bound -> flush(bound.factory(), bound.manager()));
    }

    static void flush(EntityManagerFactory factory, EntityManager manager) {
        try {
            if (manager.isJoinedToTransaction()) {
                manager.flush();
            }
        } catch (RuntimeException failed) {
            throw DataAccessUtils.translateIfNecessary(failed, new Bound(factory, manager).dialect());
        }
    }

    /**
     * Keeps them from writing at the commit of the caller's transaction what is changed outside of
     * {@code @Transactional} methods. Spring lets them write again during each such method that is not read-only.
     * Clearing them instead would also drop the checks of optimistic locks.
     */
    static void disableFlushing() {
        for (Bound bound : all()) {
            bound.dialect().prepareTransaction(bound.manager(), true, null);
        }
    }

    /**
     * Makes those that are open already part of the method that begins, even if it only changes entities and never
     * calls them. With JTA, Spring lets an entity manager join the transaction only when it is called.
     */
    static void synchronize() {
        for (Bound bound : all()) {
            if (bound.usesJta() || bound.manager().isJoinedToTransaction()) {
                EntityManagerFactoryUtils.getTransactionalEntityManager(bound.factory());
            }
        }
    }

    /**
     * Throws if the transaction has changed entities of a unit that takes no part in it, which nothing would write. Only
     * Hibernate can tell that.
     */
    static void requireNoLostChanges() {
        for (Bound bound : all()) {
            if (Jpa.HAS_HIBERNATE
                    && !bound.usesJta()
                    && TransactionSynchronizationManager.getResource(bound.factory())
                            instanceof EntityManagerHolder holder
                    && holder.isSynchronizedWithTransaction()
                    && !bound.manager().isJoinedToTransaction()
                    && HibernateSessions.isDirty(bound.manager())) {
                throw new InvalidDataAccessApiUsageException(
                        "This transaction has changed entities of a persistence unit"
                                + " that does not use JTA, so they would not be written: " + bound.factory()
                                + ". If the unit has a"
                                + " transaction manager of its own, use that one, or set nemcon.transaction-managers=join. Otherwise"
                                + " let its @Bean method return the LocalContainerEntityManagerFactoryBean itself.");
            }
        }
    }

    /**
     * Does now what Hibernate would do at the commit, such as checking optimistic locks, which clearing the entity
     * manager would drop.
     */
    static void finish(EntityManagerFactory factory, EntityManager manager) {
        try {
            if (Jpa.HAS_HIBERNATE && manager.isJoinedToTransaction()) {
                HibernateSessions.beforeCompletion(manager);
            }
        } catch (RuntimeException failed) {
            throw DataAccessUtils.translateIfNecessary(failed, new Bound(factory, manager).dialect());
        }
    }

    /** Whether one of them manages an entity. Only Hibernate can deny that. */
    static boolean mayHaveEntities() {
        return all().stream().anyMatch(bound -> mayHaveEntities(bound.manager()));
    }

    static boolean mayHaveEntities(EntityManager manager) {
        return !Jpa.HAS_HIBERNATE || !HibernateSessions.isEmpty(manager);
    }

    /** Loaded only in applications with Hibernate. */
    private static final class HibernateSessions {
        static boolean isEmpty(EntityManager manager) {
            return manager.getDelegate() instanceof Session session
                    && session.getStatistics().getEntityCount() == 0;
        }

        static boolean isDirty(EntityManager manager) {
            return manager.getDelegate() instanceof Session session && session.isDirty();
        }

        static void beforeCompletion(EntityManager manager) {
            if (manager.getDelegate() instanceof JdbcSessionOwner session) {
                session.beforeTransactionCompletion();
            }
        }
    }

    /** Whether this is the synchronization by which Spring resets one of them. */
    static boolean areResetBy(TransactionSynchronization synchronization) {
        return synchronization.getClass().getEnclosingClass() == EntityManagerFactoryUtils.class;
    }

    private record Bound(EntityManagerFactory factory, EntityManager manager) {

        boolean usesJta() {
            PersistenceUnitInfo unit =
                    factory instanceof EntityManagerFactoryInfo info ? info.getPersistenceUnitInfo() : null;
            return unit != null && unit.getJtaDataSource() != null;
        }

        JpaDialect dialect() {
            JpaDialect dialect = factory instanceof EntityManagerFactoryInfo info ? info.getJpaDialect() : null;
            return dialect == null ? new DefaultJpaDialect() : dialect;
        }
    }

    private static List<Bound> all() {
        List<Bound> all = new ArrayList<>(1);
        TransactionSynchronizationManager.getResourceMap().forEach((key, value) -> {
            if (key instanceof EntityManagerFactory factory
                    && value instanceof EntityManagerHolder holder
                    && !(holder instanceof BoundResource.Value)) {
                EntityManager manager = managerOf(holder);
                if (manager != null && manager.isOpen()) {
                    all.add(new Bound(factory, manager));
                }
            }
        });
        return all;
    }

    private static @Nullable EntityManager managerOf(EntityManagerHolder holder) {
        try {
            return holder.getEntityManager();
        } catch (IllegalStateException onlyAStatelessSession) {
            return null;
        }
    }
}
