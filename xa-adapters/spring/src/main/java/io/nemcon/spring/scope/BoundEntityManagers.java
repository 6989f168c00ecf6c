package io.nemcon.spring.scope;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.EntityManagerProxy;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The entity managers that Spring itself has bound to the calling thread: outside of transactional methods, or for a
 * unit that is no {@link JtaUnit}. Loaded only in applications with JPA.
 */
public final class BoundEntityManagers {

    private BoundEntityManagers() {}

    /** Writes the changes of those that the method has used. */
    public static void flush() {
        for (Bound bound : all()) {
            if (bound.isUsed() && !WatchedEntityManager.isKeptFromWriting(bound.manager())) {
                flush(bound.factory(), bound.manager());
            }
        }
    }

    /** Throws Spring's exceptions, as a commit does. */
    public static void flush(EntityManagerFactory factory, EntityManager manager) {
        try {
            if (isJoined(manager)) {
                manager.flush();
            }
        } catch (RuntimeException failed) {
            throw DataAccessUtils.translateIfNecessary(failed, dialectOf(factory));
        }
    }

    /** See {@link Providers#beforeCompletion}. Throws Spring's exceptions, as a commit does. */
    static void finish(EntityManagerFactory factory, EntityManager manager) {
        try {
            if (isJoined(manager)) {
                Providers.beforeCompletion(manager);
            }
        } catch (RuntimeException failed) {
            throw DataAccessUtils.translateIfNecessary(failed, dialectOf(factory));
        }
    }

    /**
     * Makes those that are open already part of the method that begins, even if it only changes entities and never
     * calls them. With JTA, Spring lets an entity manager join the transaction only when it is called.
     */
    public static void synchronize() {
        for (Bound bound : all()) {
            if (bound.usesJta() || isJoined(bound.manager())) {
                EntityManagerFactoryUtils.getTransactionalEntityManager(bound.factory());
            }
        }
    }

    /**
     * Throws if the transaction has changed entities of a unit that takes no part in it, which nothing would write. Only
     * Hibernate can tell that.
     */
    public static void requireNoLostChanges() {
        for (Bound bound : all()) {
            if (!bound.usesJta()
                    && bound.isUsed()
                    && !isJoined(bound.manager())
                    && Providers.isKnownToBeDirty(bound.manager())) {
                throw new InvalidDataAccessApiUsageException(
                        "This transaction has changed entities of a persistence unit"
                                + " that does not use JTA, so they would not be written: " + bound.factory()
                                + ". If the unit has a"
                                + " transaction manager of its own, use that one, or with Spring Boot set nemcon.transaction-managers=join. Otherwise"
                                + " let its @Bean method return the LocalContainerEntityManagerFactoryBean itself.");
            }
        }
    }

    /** Spring's proxy denies it for a unit that uses JTA only by a property of its provider. */
    private static boolean isJoined(EntityManager manager) {
        return manager.isJoinedToTransaction()
                || (manager instanceof EntityManagerProxy proxy
                        && proxy.getTargetEntityManager().isJoinedToTransaction());
    }

    /** Closes those that were opened outside of methods, and frees that of open-in-view for the next method. */
    public static void reset() {
        List<TransactionSynchronization> all = Synchronizations.remove(BoundEntityManagers::areResetBy);
        Synchronizations.callEach(all, TransactionSynchronization::beforeCompletion);
        Synchronizations.callEach(all, one -> one.afterCompletion(TransactionSynchronization.STATUS_COMMITTED));
    }

    /** Does the same at the end of a method, whose synchronizations have had their {@code beforeCompletion}. */
    static void endWithMethod(boolean succeeded) {
        int status =
                succeeded ? TransactionSynchronization.STATUS_COMMITTED : TransactionSynchronization.STATUS_ROLLED_BACK;
        Synchronizations.callEach(
                Synchronizations.remove(BoundEntityManagers::areResetBy), one -> one.afterCompletion(status));
    }

    private static boolean areResetBy(TransactionSynchronization synchronization) {
        return synchronization.getClass().getEnclosingClass() == EntityManagerFactoryUtils.class;
    }

    static JpaDialect dialectOf(EntityManagerFactory factory) {
        JpaDialect dialect = factory instanceof EntityManagerFactoryInfo info ? info.getJpaDialect() : null;
        return dialect == null ? new DefaultJpaDialect() : dialect;
    }

    private record Bound(EntityManagerFactory factory, EntityManager manager, boolean isUsed) {

        boolean usesJta() {
            PersistenceUnitInfo unit =
                    factory instanceof EntityManagerFactoryInfo info ? info.getPersistenceUnitInfo() : null;
            return unit != null && unit.getJtaDataSource() != null;
        }
    }

    private static List<Bound> all() {
        List<Bound> all = new ArrayList<>(1);
        TransactionSynchronizationManager.getResourceMap().forEach((key, value) -> {
            if (key instanceof EntityManagerFactory factory && value instanceof EntityManagerHolder holder) {
                EntityManager manager = managerOf(holder);
                boolean isUsed = holder.isSynchronizedWithTransaction();
                // Any call would make Hibernate join the transaction.
                if (manager != null && (isUsed || !WatchedEntityManager.isWatched(manager)) && manager.isOpen()) {
                    all.add(new Bound(factory, manager, isUsed));
                }
            }
        });
        return all;
    }

    /** Returns null for the holders of Nemcon, which open an entity manager when they are asked for it. */
    static @Nullable EntityManager managerOf(EntityManagerHolder holder) {
        try {
            return holder.getClass() == EntityManagerHolder.class ? holder.getEntityManager() : null;
        } catch (IllegalStateException onlyAStatelessSession) {
            return null;
        }
    }
}
