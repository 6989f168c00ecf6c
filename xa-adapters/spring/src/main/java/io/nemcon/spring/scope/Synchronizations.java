package io.nemcon.spring.scope;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Works on the synchronizations that Spring keeps on the calling thread, to which its own API can only add. */
public final class Synchronizations {

    private static final Logger LOG = LoggerFactory.getLogger(Synchronizations.class);

    private Synchronizations() {}

    /** Returns them in the order in which they are called; none if synchronization is not active. */
    static List<TransactionSynchronization> all() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations()
                : List.of();
    }

    /** Removes those that match, and returns them. */
    public static List<TransactionSynchronization> remove(Predicate<TransactionSynchronization> unwanted) {
        List<TransactionSynchronization> all = all();
        List<TransactionSynchronization> removed = all.stream().filter(unwanted).toList();
        if (!removed.isEmpty()) {
            TransactionSynchronizationManager.clearSynchronization();
            TransactionSynchronizationManager.initSynchronization();
            all.stream().filter(unwanted.negate()).forEach(TransactionSynchronizationManager::registerSynchronization);
        }
        return removed;
    }

    /** Runs their callbacks after the end of the transaction, and ends synchronization. */
    public static void complete(int status) {
        if (status == TransactionSynchronization.STATUS_COMMITTED) {
            callEach(all(), TransactionSynchronization::afterCommit);
        }
        List<TransactionSynchronization> all = all();
        TransactionSynchronizationManager.clearSynchronization();
        callEach(all, one -> one.afterCompletion(status));
    }

    /** Calls each of them, and logs what it throws. */
    public static void callEach(List<TransactionSynchronization> all, Consumer<TransactionSynchronization> callback) {
        for (TransactionSynchronization one : all) {
            try {
                callback.accept(one);
            } catch (Throwable thrown) { // The others have to be called all the same.
                LOG.error("the transaction synchronization {} threw an exception", one, thrown);
            }
        }
    }
}
