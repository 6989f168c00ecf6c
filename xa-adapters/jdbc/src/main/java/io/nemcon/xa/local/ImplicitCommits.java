package io.nemcon.xa.local;

import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a schema change may commit the work of a local transaction, as it does with the plain driver. It may
 * if nothing has to be atomic with that work. Afterwards nothing can become atomic with it any more. Thread-safe.
 */
final class ImplicitCommits {

    private final BooleanSupplier isAlone;
    private volatile boolean hasOwnStatements;

    /** The first command that was allowed to commit. */
    private volatile @Nullable String command;

    /** @param isAlone whether the application has no other resource, and the transaction no lock */
    ImplicitCommits(BooleanSupplier isAlone) {
        this.isAlone = isAlone;
    }

    /** Returns whether a statement that commits may run, and notes it if so. */
    boolean allow(String committingCommand) {
        if (hasOwnStatements || !isAlone.getAsBoolean()) {
            return false;
        }
        if (command == null) {
            command = committingCommand;
        }
        return true;
    }

    boolean any() {
        return command != null;
    }

    void beforeOwnStatements() throws SQLException {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            throw new SQLNonTransientException("this transaction cannot use an outbox: " + refusal.get(), "25000");
        }
        hasOwnStatements = true;
    }

    /** Returns why nothing else may take part in the transaction, if that is so. */
    Optional<String> refusal() {
        return Optional.ofNullable(command)
                .map(first -> first + " has made the database commit the transaction's earlier work; run that statement"
                        + " outside the transaction");
    }
}
