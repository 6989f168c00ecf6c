package io.nemcon.client.jta;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import jakarta.transaction.HeuristicCommitException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import org.jspecify.annotations.Nullable;

/**
 * Turns the end of a transaction into the exceptions of JTA.
 *
 * @param thrown what a synchronization or a driver threw to bring it about; null if nothing was
 */
record CompletionResult(Gtrid gtrid, Told told, @Nullable Throwable thrown) {

    /** Returns if the transaction is committed, and throws otherwise. */
    void throwForCommit()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        switch (told.kind()) {
            case COMMITTED -> {
                // as asked for
            }
            case ROLLED_BACK ->
                throw new RolledBackException(
                        "tx " + gtrid + " was rolled back (" + told.reason() + "): " + told.why()
                                + RollbackCause.wayOut(told.reason(), told.why()),
                        told.reason(),
                        thrown);
            case MIXED -> throw caused(new HeuristicMixedException(message()));
            case HEURISTIC_ROLLBACK -> throw caused(new HeuristicRollbackException(message()));
            case HEURISTIC_COMMIT -> throw heuristic(new HeuristicCommitException(message()));
            case UNKNOWN -> throw new OutcomeUnknownException(gtrid, told.why(), thrown);
        }
    }

    /**
     * Returns if the transaction is rolled back, and throws otherwise. JTA's {@code rollback()} declares no heuristic
     * exceptions, so they are set as causes.
     */
    void throwForRollback() throws SystemException {
        switch (told.kind()) {
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> {
                // as asked for
            }
            case COMMITTED ->
                throw new IllegalStateException("tx " + gtrid + " can't be rolled back: it has already been committed");
            case MIXED -> throw heuristic(new HeuristicMixedException(message()));
            case HEURISTIC_COMMIT -> throw heuristic(new HeuristicCommitException(message()));
            case UNKNOWN -> throw new OutcomeUnknownException(gtrid, told.why(), thrown);
        }
    }

    private String message() {
        return "tx " + gtrid + ": " + told.why();
    }

    private <X extends Exception> X caused(X exception) {
        if (thrown != null) {
            exception.initCause(thrown);
        }
        return exception;
    }

    private SystemException heuristic(Exception heuristic) {
        SystemException exception = new SystemException(message());
        exception.initCause(caused(heuristic));
        return exception;
    }
}
