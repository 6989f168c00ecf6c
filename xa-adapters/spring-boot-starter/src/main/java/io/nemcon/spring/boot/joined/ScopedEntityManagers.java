package io.nemcon.spring.boot.joined;

import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The entity managers of one persistence unit in one transaction, if the unit has a transaction manager of the
 * application. As without Nemcon, each outermost method of that manager has an entity manager of its own, or that of
 * open-in-view, and only such a method writes. Loaded only in applications with JPA. Used by one thread.
 */
public final class ScopedEntityManagers extends BoundResource {

    private static final Logger LOG = LoggerFactory.getLogger(ScopedEntityManagers.class);

    /**
     * A persistence unit as its transaction manager uses it.
     *
     * @param shared a shared proxy of the unit. Spring 7 opens an entity manager of its own for an empty holder
     */
    public record Unit(
            EntityManagerFactory factory, JpaDialect dialect, Supplier<EntityManager> opener, EntityManager shared) {}

    private final Unit unit;

    /** Null unless open-in-view has opened an entity manager that no transaction uses. */
    private final @Nullable EntityManagerHolder view;

    /** What restores the flush mode of that entity manager. */
    private final @Nullable Object viewSettings;

    private @Nullable EntityManager ofMethod;
    private @Nullable EntityManager outsideOfMethods;
    private List<TransactionSynchronization> olderThanMethod = List.of();
    private boolean inMethod;
    private boolean readOnly;
    private boolean hadWriter;
    private boolean completed;

    private ScopedEntityManagers(Unit unit) {
        super(unit.factory());
        this.unit = unit;
        this.view = TransactionSynchronizationManager.getResource(unit.factory()) instanceof EntityManagerHolder holder
                        && !holder.isSynchronizedWithTransaction()
                ? holder
                : null;
        this.viewSettings =
                view == null ? null : unit.dialect().prepareTransaction(view.getEntityManager(), true, null);
    }

    /** Binds new ones to the calling thread. */
    public static ScopedEntityManagers bind(Unit unit) {
        ScopedEntityManagers scoped = new ScopedEntityManagers(unit);
        scoped.bind(scoped.new Holder());
        return scoped;
    }

    /** Returns those of the calling thread's transaction; null if it has none yet. */
    public static @Nullable ScopedEntityManagers current(Unit unit) {
        return TransactionSynchronizationManager.getResource(unit.factory()) instanceof Value value
                        && value.owner() instanceof ScopedEntityManagers scoped
                        && !scoped.completed
                ? scoped
                : null;
    }

    /** Opens the entity manager at once, so that it gets the tenant with which the method began. */
    public void beginMethod(boolean onlyReads) {
        inMethod = true;
        readOnly = onlyReads;
        olderThanMethod = TransactionSynchronizationManager.getSynchronizations();
        try {
            entityManager();
        } catch (RuntimeException failed) {
            LOG.debug("the entity manager could not be opened; its first use will try again", failed);
        }
    }

    /** Writes the changes of a method that ends before its transaction does. */
    public void writeChanges() {
        Synchronizations.runBeforeCommitOfMethod(olderThanMethod, readOnly);
        EntityManager used = ofMethod;
        if (used == null) {
            return;
        }
        if (!readOnly) {
            BoundEntityManagers.flush(unit.factory(), used);
        }
        if (view == null) {
            BoundEntityManagers.finish(unit.factory(), used);
        }
    }

    /** Ends a method before its transaction. Later changes of its entities are not written. */
    public void endMethod(boolean succeeded) {
        EntityManager used = ofMethod;
        inMethod = false;
        hadWriter |= !readOnly;
        ofMethod = null;
        if (used == null) {
            return;
        }
        unit.dialect().prepareTransaction(used, true, null);
        if (view == null || !succeeded) {
            used.clear();
        }
        if (view == null) {
            EntityManagerFactoryUtils.closeEntityManager(used);
        }
    }

    private EntityManager entityManager() {
        if (inMethod) {
            ofMethod = ofMethod == null ? open(readOnly) : ofMethod;
            return ofMethod;
        }
        outsideOfMethods = outsideOfMethods == null ? open(true) : outsideOfMethods;
        return outsideOfMethods;
    }

    private EntityManager open(boolean onlyReads) {
        EntityManager manager = view == null ? unit.opener().get() : view.getEntityManager();
        if (view == null && hadWriter) {
            // It would put rows that an earlier method has written, and nobody has committed, into the shared cache.
            manager.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        }
        try {
            manager.joinTransaction();
        } catch (TransactionRequiredException rollsBack) {
            LOG.debug("the entity manager does not join a transaction that cannot commit any more", rollsBack);
        }
        unit.dialect().prepareTransaction(manager, onlyReads, null);
        return manager;
    }

    @Override
    public boolean holdsEntities() {
        return inMethod || hadWriter || outsideOfMethods != null;
    }

    /** A new transaction uses the entity manager of open-in-view if this one has not. */
    @Override
    public void suspend() {
        super.suspend();
        if (view != null && !inMethod && !view.getEntityManager().isJoinedToTransaction()) {
            TransactionSynchronizationManager.bindResource(unit.factory(), view);
        }
    }

    @Override
    public void flush() {
        if (ofMethod != null) {
            BoundEntityManagers.flush(unit.factory(), ofMethod);
        }
    }

    /** Not every provider can be kept from flushing. */
    @Override
    public void beforeCompletion() {
        if (view == null && outsideOfMethods != null) {
            outsideOfMethods.clear();
        }
    }

    /** The callbacks may still load lazy associations, but a transaction that they begin must not write these entities. */
    @Override
    public void afterCompletion(int status) {
        completed = true;
        if (ofMethod != null) {
            unit.dialect().prepareTransaction(ofMethod, true, null);
        }
        if (view != null && status != STATUS_COMMITTED && (inMethod || hadWriter)) {
            view.getEntityManager().clear();
        }
        super.afterCompletion(status);
    }

    /** The entity manager of open-in-view keeps from writing for as long as the transaction lasts. */
    @Override
    protected void release() {
        if (view == null) {
            EntityManagerFactoryUtils.closeEntityManager(ofMethod);
            EntityManagerFactoryUtils.closeEntityManager(outsideOfMethods);
        } else if (view.getEntityManager().isOpen() && !view.getEntityManager().isJoinedToTransaction()) {
            unit.dialect().cleanupTransaction(viewSettings);
        }
    }

    private final class Holder extends EntityManagerHolder implements Value {
        Holder() {
            super(unit.shared());
            setSynchronizedWithTransaction(true);
        }

        @Override
        public EntityManager getEntityManager() {
            return entityManager();
        }

        @Override
        public BoundResource owner() {
            return ScopedEntityManagers.this;
        }
    }
}
