package io.nemcon.spring.joined;

import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.scope.BoundEntityManagers;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * One entity manager for each persistence unit, which all calls of a transaction share as local methods would. Calls
 * that overlap take turns: each has the entity managers from their first use until its end. The persistence provider
 * flushes them at the commit. Loaded only in applications with JPA. Thread-safe.
 */
final class SharedEntityManagers implements CallResources {

    /** Time for which a call waits for another one that uses the transaction's persistence context, in seconds. */
    private static final long TURN_WAIT_SECONDS_MAX = 10;

    private final Collection<EntityManagerFactory> factories;
    private final TransactionControl transaction;
    private final ReentrantLock turn = new ReentrantLock();
    private final Map<EntityManagerFactory, EntityManager> opened = new ConcurrentHashMap<>();

    private SharedEntityManagers(Collection<EntityManagerFactory> factories, TransactionControl transaction) {
        this.factories = factories;
        this.transaction = transaction;
    }

    /** Returns what creates them for each transaction. The beans are looked up at the first call. */
    static Function<TransactionControl, CallResources> of(ListableBeanFactory beans) {
        SingletonSupplier<Collection<EntityManagerFactory>> factories = SingletonSupplier.of(
                () -> Set.copyOf(BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, EntityManagerFactory.class)
                        .values()));
        return transaction -> new SharedEntityManagers(factories.obtain(), transaction);
    }

    @Override
    public boolean hasEntityManagers() {
        return true;
    }

    /** Open-in-view opens no entity manager while one is bound, and one that its filter has opened is set aside. */
    @Override
    public Runnable bind() {
        List<Binding> bindings = factories.stream().map(Binding::new).toList();
        Map<EntityManagerFactory, Object> setAside = new HashMap<>();
        for (Binding binding : bindings) {
            Object ofView = TransactionSynchronizationManager.unbindResourceIfPossible(binding.factory);
            if (ofView != null) {
                setAside.put(binding.factory, ofView);
            }
            binding.resume();
            TransactionSynchronizationManager.registerSynchronization(binding);
        }
        return () -> {
            bindings.forEach(Binding::end);
            setAside.forEach(TransactionSynchronizationManager::bindResource);
        };
    }

    @Override
    public void close() {
        opened.values().forEach(EntityManagerFactoryUtils::closeEntityManager);
        opened.clear();
    }

    private void awaitTurn() {
        if (!transaction.isJoined()) {
            throw refuse("a service has called back into the application that began the transaction");
        }
        try {
            if (!turn.tryLock(TURN_WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
                throw refuse("another call, which may be waiting for this one, has used JPA for more than "
                        + TURN_WAIT_SECONDS_MAX + " seconds");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw refuse("the thread was interrupted while another call used JPA");
        }
    }

    private IllegalStateException refuse(String cause) {
        String why = cause + ", and two threads can't share a persistence context. Use JPA in only one of them, or set"
                + " nemcon.services.persistence-context=method";
        transaction.setRollbackOnlyAfterFailedCall(why);
        return new IllegalStateException(why);
    }

    /**
     * One call's access to one entity manager. That is opened at its first use, because the request may have to choose
     * its tenant before. Used by that call's thread only.
     */
    private final class Binding extends EntityManagerHolder implements TransactionSynchronization {

        private final EntityManagerFactory factory;
        private boolean hasTurn;
        private boolean ended;

        /** Spring 7 opens an entity manager of its own for an empty holder, so it gets a proxy that leads back here. */
        private Binding(EntityManagerFactory factory) {
            super(SharedEntityManagerCreator.createSharedEntityManager(factory));
            this.factory = factory;
            setSynchronizedWithTransaction(true);
        }

        @Override
        public EntityManager getEntityManager() {
            if (!hasTurn) {
                awaitTurn();
                hasTurn = true;
                transaction.holdChangesInMemory();
            }
            return opened.computeIfAbsent(factory, EntityManagerFactory::createEntityManager);
        }

        @Override
        public void suspend() {
            if (!ended) {
                TransactionSynchronizationManager.unbindResourceIfPossible(factory);
            }
        }

        @Override
        public void resume() {
            if (!ended) {
                TransactionSynchronizationManager.bindResource(factory, this);
            }
        }

        @Override
        public void flush() {
            if (!ended && opened.containsKey(factory)) {
                BoundEntityManagers.flush(factory, getEntityManager());
            }
        }

        private void end() {
            suspend();
            ended = true;
            if (hasTurn) {
                turn.unlock();
            }
        }
    }
}
