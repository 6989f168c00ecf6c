package io.nemcon.client.jta;

import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import jakarta.transaction.HeuristicCommitException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import org.jspecify.annotations.Nullable;

/**
 * Translates the result of a commit or rollback into JTA's exceptions.
 *
 * @param cause the exception of a synchronization or driver that led to this result; null if there was none
 */
record CompletionResult(Gtrid gtrid, Told result, @Nullable Throwable cause) {

    /** Returns if the transaction is committed, and throws otherwise. */
    void throwUnlessCommitted()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        switch (result.kind()) {
            case COMMITTED -> {
                // The commit succeeded.
            }
            case ROLLED_BACK ->
                throw new RolledBackException(
                        "tx " + gtrid + " was rolled back (" + result.reason() + "): " + result.why()
                                + RollbackCause.remedyHint(result.reason(), result.why()),
                        result.reason(),
                        cause);
            case MIXED -> throw withCause(new HeuristicMixedException(message()));
            case HEURISTIC_ROLLBACK -> throw withCause(new HeuristicRollbackException(message()));
            case HEURISTIC_COMMIT -> throw wrapInSystemException(new HeuristicCommitException(message()));
            case UNKNOWN -> throw new OutcomeUnknownException(gtrid, result.why(), cause);
        }
    }

    /**
     * Returns if the transaction is rolled back, and throws otherwise. JTA's {@code rollback()} declares no heuristic
     * exceptions, so they are set as causes.
     */
    void throwUnlessRolledBack() throws SystemException {
        switch (result.kind()) {
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> {
                // The rollback succeeded.
            }
            case COMMITTED ->
                throw new IllegalStateException("tx " + gtrid + " can't be rolled back: it has already been committed");
            case MIXED -> throw wrapInSystemException(new HeuristicMixedException(message()));
            case HEURISTIC_COMMIT -> throw wrapInSystemException(new HeuristicCommitException(message()));
            case UNKNOWN -> throw new OutcomeUnknownException(gtrid, result.why(), cause);
        }
    }

    private String message() {
        return "tx " + gtrid + ": " + result.why();
    }

    private <X extends Exception> X withCause(X exception) {
        if (cause != null) {
            exception.initCause(cause);
        }
        return exception;
    }

    private SystemException wrapInSystemException(Exception heuristic) {
        return systemException(message(), withCause(heuristic));
    }

    static SystemException systemException(@Nullable String message, Throwable cause) {
        SystemException exception = new SystemException(message);
        exception.initCause(cause);
        return exception;
    }
}
