package io.nemcon.spring.joined;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinListener;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.PersistenceContexts;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells Spring that a thread is in a transaction as soon as that thread has joined one. Thread-safe. */
public final class SynchronizationOpener implements JoinListener {

    private static final Logger LOG = LoggerFactory.getLogger(SynchronizationOpener.class);

    private final Nemcon nemcon;

    private final Function<TransactionControl, CallResources> resources;

    /** Creates one with which each outermost transactional method has a persistence context of its own. */
    public SynchronizationOpener(Nemcon nemcon) {
        this(nemcon, transaction -> CallResources.NONE);
    }

    private SynchronizationOpener(Nemcon nemcon, Function<TransactionControl, CallResources> resources) {
        this.nemcon = nemcon;
        this.resources = resources;
    }

    /** Creates one with which all calls of a transaction share a persistence context. */
    public static SynchronizationOpener sharingEntityManagers(Nemcon nemcon, ListableBeanFactory beans) {
        return Jpa.IS_PRESENT
                ? new SynchronizationOpener(nemcon, SharedEntityManagers.of(beans))
                : new SynchronizationOpener(nemcon);
    }

    @Override
    public Runnable joined() {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            return () -> {};
        }
        ServedCalls calls;
        try {
            Transaction transaction = nemcon.transactionManager().getTransaction();
            refuseCallBackBesideEntities(TransactionControl.of(transaction));
            calls = callsOf(transaction);
        } catch (SystemException | IllegalStateException ended) {
            LOG.debug("the transaction has ended, so the call's statements will be refused", ended);
            return () -> {};
        }
        return calls.enter();
    }

    private synchronized ServedCalls callsOf(Transaction transaction) throws SystemException {
        TransactionSynchronizationRegistry registry = nemcon.synchronizationRegistry();
        if (registry.getResource(ServedCalls.class) instanceof ServedCalls known) {
            return known;
        }
        ServedCalls calls = new ServedCalls(
                nemcon.transactionManager(), transaction, resources.apply(TransactionControl.of(transaction)));
        try {
            transaction.registerSynchronization(calls); // It has to run before that of a persistence provider.
        } catch (RollbackException markedForRollback) {
            registry.registerInterposedSynchronization(calls);
        }
        registry.putResource(ServedCalls.class, calls);
        return calls;
    }

    private void refuseCallBackBesideEntities(TransactionControl transaction) {
        if (Jpa.IS_PRESENT && transaction.awaitsService() && PersistenceContexts.mayHaveEntities(nemcon)) {
            String why = "a service has called back into an application whose persistence context holds entities, which"
                    + " that call can't share: call flush() and clear() on the entity manager before you call the service";
            transaction.setRollbackOnlyAfterFailedCall(why);
            throw new JoinRefusedException(JoinRefusedException.Kind.OVER, why);
        }
    }
}
