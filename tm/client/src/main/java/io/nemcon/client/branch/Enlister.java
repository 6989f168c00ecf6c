package io.nemcon.client.branch;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Enlists resource adapters' work in the calling thread's transaction. Thread-safe. */
public interface Enlister {

    /**
     * Returns the resource's branch in the calling thread's transaction. The first call opens it with the factory. Null
     * if the thread has no transaction.
     *
     * @throws SQLException if the transaction takes no more work (it is marked for rollback, has timed out, or its
     *     commit has begun; the message says which), if the resource can't take part beside those already enlisted, or
     *     if the factory fails
     */
    @Nullable
    Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException;

    /** Whether the calling thread has a transaction, in any status. */
    boolean inTransaction();

    /**
     * Whether databases may decide transactions by their own commit, so that one branch that can't be prepared may take
     * part beside others.
     */
    default boolean databasesDecide() {
        return false;
    }

    /**
     * Called when the data source of a resource closes, so that later transactions do not wait for its database in
     * recovery. May wait a second for the group.
     */
    default void closed(ResourceName resource) {}

    /** Opens a branch: takes a connection and starts the branch on it. */
    interface BranchFactory {
        Branch open(BranchId id, BranchContext context) throws SQLException;
    }

    /** The transaction, as its branch sees it. Thread-safe. */
    interface BranchContext {
        /** Milliseconds until the transaction's timeout; 0 or less when that has passed. */
        long millisLeft();

        /**
         * Throws if the transaction takes no more work, see {@link Enlister#enlist}. Cheap: called before each
         * statement.
         */
        void requireActive() throws SQLException;

        /** Returns the isolation level and access mode with which the branch has to begin. */
        default BranchSettings settings() {
            return BranchSettings.DEFAULTS;
        }

        /**
         * Whether the transaction's end has begun and relies on locks. The thread loses these locks if the result of a
         * branch is not known, so a branch that its agent has to finish should wait for the agent.
         */
        default boolean reliesOnLocks() {
            return false;
        }

        /**
         * Marks the transaction for rollback. Does nothing once its end has begun.
         *
         * @param why the reason as text, to follow a colon
         * @param cause becomes the cause of the application's RollbackException
         */
        void setRollbackOnly(String why, Throwable cause);
    }
}
