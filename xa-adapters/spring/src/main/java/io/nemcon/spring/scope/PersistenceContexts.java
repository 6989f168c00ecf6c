package io.nemcon.spring.scope;

import io.nemcon.client.Nemcon;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entity managers that this process uses in one transaction. A call back to the process can't share them with the
 * thread that waits for it, so it would miss their unflushed changes, and they would miss its writes. Loaded only in
 * applications with JPA. Thread-safe.
 */
public final class PersistenceContexts {

    private static final Logger LOG = LoggerFactory.getLogger(PersistenceContexts.class);

    private final Set<EntityManager> managers = ConcurrentHashMap.newKeySet();

    private PersistenceContexts() {}

    /** Notes an entity manager of the calling thread's transaction, if that thread has one. */
    static void add(Nemcon nemcon, EntityManager manager) {
        TransactionSynchronizationRegistry registry = nemcon.synchronizationRegistry();
        try {
            if (registry.getTransactionKey() == null) {
                return;
            }
            PersistenceContexts contexts = (PersistenceContexts) registry.getResource(PersistenceContexts.class);
            if (contexts == null) {
                contexts = new PersistenceContexts();
                registry.putResource(PersistenceContexts.class, contexts);
            }
            contexts.managers.removeIf(known -> !known.isOpen());
            contexts.managers.add(manager);
        } catch (IllegalStateException ended) {
            LOG.debug("the transaction has ended, so nobody can call back into it", ended);
        }
    }

    /** Forgets one whose method has ended. */
    static void remove(Nemcon nemcon, EntityManager manager) {
        try {
            if (nemcon.synchronizationRegistry().getResource(PersistenceContexts.class)
                    instanceof PersistenceContexts contexts) {
                contexts.managers.remove(manager);
            }
        } catch (IllegalStateException ended) {
            LOG.debug("the transaction has ended, so nobody can call back into it", ended);
        }
    }

    /** Whether one of those of the calling thread's transaction manages an entity. */
    public static boolean mayHaveEntities(Nemcon nemcon) {
        return nemcon.synchronizationRegistry().getResource(PersistenceContexts.class)
                        instanceof PersistenceContexts contexts
                && contexts.managers.stream()
                        .anyMatch(manager -> manager.isOpen() && Providers.mayHaveEntities(manager));
    }
}
