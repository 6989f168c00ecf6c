package io.nemcon.xa.engine;

import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The one connection of a branch, as far as its state machine has to know it. Once lost it is never used again. */
public interface ConnectionLease {

    boolean isUsable();

    /** Gives the connection up, because its state is unknown. */
    void lose();

    /** Returns the error that shows that the work's session is gone, or null. The driver may have opened another. */
    default @Nullable SQLException sessionLoss() {
        return null;
    }

    /** Refuses new statements of the application from now on. */
    void seal();

    /** Called when the branch is prepared, after which a loss of the connection does not concern its work. */
    default void onPrepared() {}

    /** Whether no statement of the application is running. */
    boolean isIdle();

    /** Cancels a statement that another thread still runs, and waits for its end. */
    void stopWork() throws SQLException;

    /** Cancels a running statement. May be called by any thread. */
    void cancel();

    /** Whether the transaction can be committed only while it holds its locks. */
    boolean reliesOnLocks();

    /** Returns why the branch may have read rows as they were before one of its locks; empty if it has not. */
    default Optional<String> staleSnapshot() {
        return Optional.empty();
    }

    /** Records the risks of committing the work. Returns the message of one that is refused. */
    default Optional<String> checkCommit() {
        return Optional.empty();
    }

    /**
     * Gives the connection back to its pool if it is sound, and otherwise discards it.
     *
     * @param free whether the branch no longer needs the connection
     */
    void release(boolean free);
}
