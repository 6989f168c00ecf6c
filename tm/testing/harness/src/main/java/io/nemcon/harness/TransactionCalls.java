package io.nemcon.harness;

import io.nemcon.client.Nemcon;
import io.nemcon.core.id.Gtrid;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends transactions, and says what the caller was told. */
public final class TransactionCalls {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionCalls.class);

    /** The outcome that the caller was told, with the message if it was no success. */
    public record Answer(ObservedOutcome told, String message) {

        private static Answer of(ObservedOutcome told, Exception e) {
            return new Answer(told, e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    private TransactionCalls() {}

    /** Returns the id of the calling thread's transaction. */
    public static Gtrid current(TransactionSynchronizationRegistry registry) {
        String key = String.valueOf(registry.getTransactionKey());
        Gtrid gtrid = Gtrid.parse(key);
        if (gtrid == null) {
            throw new IllegalStateException("the transaction's key is not a gtrid: " + key);
        }
        return gtrid;
    }

    /** Returns the id of a new transaction, which is rolled back at once. */
    public static Gtrid newId(Nemcon nemcon) throws NotSupportedException, SystemException {
        nemcon.userTransaction().begin();
        Gtrid gtrid = current(nemcon.synchronizationRegistry());
        nemcon.userTransaction().rollback();
        return gtrid;
    }

    public static Answer commit(UserTransaction transaction) {
        try {
            transaction.commit();
            return new Answer(ObservedOutcome.COMMITTED, "");
        } catch (RollbackException e) {
            return Answer.of(ObservedOutcome.ROLLED_BACK, e);
        } catch (Exception e) { // heuristic, system or any other: none of them says which way it went
            LOG.info("a commit ended without an answer: {}", e.getMessage());
            return Answer.of(ObservedOutcome.UNKNOWN, e);
        }
    }

    public static Answer rollback(UserTransaction transaction) {
        try {
            transaction.rollback();
            return new Answer(ObservedOutcome.ROLLED_BACK, "given up by the app itself");
        } catch (SystemException | RuntimeException e) {
            LOG.info("a rollback ended without an answer: {}", e.getMessage());
            return Answer.of(ObservedOutcome.UNKNOWN, e);
        }
    }
}
