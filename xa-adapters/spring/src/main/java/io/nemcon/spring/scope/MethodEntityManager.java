package io.nemcon.spring.scope;

import io.nemcon.client.Nemcon;
import jakarta.persistence.EntityManager;
import jakarta.persistence.TransactionRequiredException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The entity manager of an outermost method for one persistence unit. As with Spring's JpaTransactionManager, it is a new
 * one or that of open-in-view, only this method writes its entities, and the callbacks after the commit can still load
 * their associations. Loaded only in applications with JPA. Used by that method's thread.
 */
public final class MethodEntityManager extends BoundResource {

    private static final Logger LOG = LoggerFactory.getLogger(MethodEntityManager.class);

    private final Nemcon nemcon;
    private final JtaUnit unit;
    private final Scope scope;
    private final TransactionDefinition method;

    /** Null unless the method ends before its transaction. */
    private final @Nullable MethodCallbacks callbacks;

    /** Null unless open-in-view has opened an entity manager that no other method uses. */
    private final @Nullable EntityManager view;

    private @Nullable EntityManager manager;
    private @Nullable Object settings;

    private boolean used;
    private boolean succeeded;

    /** Binds it to the calling thread. */
    public MethodEntityManager(
            Nemcon nemcon,
            JtaUnit unit,
            Scope scope,
            TransactionDefinition method,
            @Nullable MethodCallbacks callbacks) {
        super(unit.factory());
        this.nemcon = nemcon;
        this.unit = unit;
        this.scope = scope;
        this.method = method;
        this.callbacks = callbacks;
        this.view = TransactionSynchronizationManager.getResource(unit.factory()) instanceof EntityManagerHolder holder
                        && !holder.isSynchronizedWithTransaction()
                ? WatchedEntityManager.asView(holder.getEntityManager())
                : null;
        bind(new Holder());
        if (view != null) {
            openNow(); // The method may change its entities and never call it.
        }
    }

    /** Opens the entity manager before its first use, so that it gets the tenant with which the method began. */
    public void openNow() {
        try {
            entityManager();
        } catch (RuntimeException failed) {
            if (view != null) {
                scope.control().setRollbackOnly("the entity manager of open-in-view could not join it", failed);
            }
            LOG.debug("the entity manager could not be opened; its first use will try again", failed);
        }
    }

    private EntityManager entityManager() {
        if (manager != null) {
            return manager;
        }
        EntityManager opened = view == null ? unit.open() : view;
        manager = opened;
        PersistenceContexts.add(nemcon, opened);
        if (view == null && method.isReadOnly()) {
            Providers.loadReadOnly(opened);
        }
        if (callbacks != null) {
            Providers.cacheOnlyCommittedRows(opened, scope.control());
        }
        try {
            opened.joinTransaction();
        } catch (TransactionRequiredException rollsBack) {
            LOG.debug("the entity manager does not join a transaction that cannot commit any more", rollsBack);
        }
        settings = unit.dialect().prepareTransaction(opened, method.isReadOnly(), method.getName());
        return opened;
    }

    /**
     * Writes the changes that the provider would not write at this point by itself: those of a method that ends before its
     * transaction, and those of an entity manager that may have joined another transaction before.
     */
    public void writeChanges() {
        if (manager != null && (callbacks != null || (view != null && scope.hasOuter()))) {
            if (!method.isReadOnly()) {
                flush();
            }
            if (view == null) {
                BoundEntityManagers.finish(unit.factory(), manager);
            }
        }
        succeeded = callbacks != null;
    }

    @Override
    public void flush() {
        if (manager != null) {
            BoundEntityManagers.flush(unit.factory(), manager);
        }
    }

    /** A transaction that a callback begins must not write these entities. */
    @Override
    public void afterCommit() {
        succeeded = true;
        if (manager != null && view == null) {
            Providers.stopWriting(manager);
        }
    }

    /** An earlier callback that throws keeps Spring from calling {@link #afterCommit}. */
    @Override
    public void afterCompletion(int status) {
        if (status == STATUS_COMMITTED) {
            afterCommit();
        } else if (manager != null && manager.isOpen()) {
            manager.clear();
        }
    }

    @Override
    public boolean holdsEntities() {
        return used || view != null;
    }

    @Override
    protected void release() {
        EntityManager ended = manager;
        if (ended == null || !ended.isOpen()) {
            return;
        }
        if (callbacks != null && holdsEntities() && !method.isReadOnly()) {
            scope.control().noteWorkBeyondSavepoints("JPA"); // The provider would still cache its rows at the commit.
        }
        if (view != null) {
            releaseView(view);
        } else if (callbacks == null) {
            EntityManagerFactoryUtils.closeEntityManager(ended);
        } else {
            releaseBeforeCommit(ended, callbacks);
        }
    }

    private void releaseView(EntityManager ofView) {
        unit.dialect().cleanupTransaction(settings);
        if (scope.hasOuter() || unit.hasManager()) {
            Providers.stopWriting(ofView);
        }
        if (!succeeded) {
            ofView.clear();
        }
    }

    private void releaseBeforeCommit(EntityManager ended, MethodCallbacks waiting) {
        PersistenceContexts.remove(nemcon, ended);
        if (Providers.stopWriting(ended) && succeeded && waiting.mayUseEntitiesAfterCommit()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    EntityManagerFactoryUtils.closeEntityManager(ended);
                }
            });
        } else {
            ended.clear(); // With JTA, the entities of a closed entity manager would stay managed.
            EntityManagerFactoryUtils.closeEntityManager(ended);
        }
    }

    private final class Holder extends EntityManagerHolder implements Value {

        Holder() {
            super(unit.shared());
            setSynchronizedWithTransaction(true);
        }

        @Override
        public EntityManager getEntityManager() {
            used = true;
            return entityManager();
        }

        @Override
        public BoundResource owner() {
            return MethodEntityManager.this;
        }
    }
}
