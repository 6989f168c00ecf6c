package io.nemcon.client.branch;

import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import org.jspecify.annotations.Nullable;

/** Enlists resource adapters' work in the calling thread's transaction. Thread-safe. */
public interface Enlister {

    /**
     * Returns the resource's branch in the calling thread's transaction, or null if the thread has no transaction. The
     * first call opens the branch with the factory.
     *
     * @throws SQLException if the transaction accepts no more work (it is marked for rollback, has timed out, or is
     *     committing; the message says which), if the resource cannot share a transaction with those already enlisted,
     *     or if the factory fails
     */
    @Nullable
    Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException;

    /** Returns the client's risks. */
    default Risks risks() {
        return Risks.NONE;
    }

    /** Whether the calling thread has a transaction, in any status. */
    boolean inTransaction();

    /**
     * Called before each write through a connection or session that is part of no transaction. Cheap.
     *
     * @throws SQLException if the write is a risk that is refused. A transaction of the calling thread can then only
     *     roll back
     */
    default void beforeUnenlistedWrite(String resource) throws SQLException {}

    /**
     * Describes a distributed lock of the calling thread that only a transaction can make its writes depend on, because
     * the thread has taken no precaution of its own; null if it has none. Cheap.
     */
    default @Nullable String lockThatNeedsGuard() {
        return null;
    }

    /**
     * Runs a write as a transaction of its own, which commits only if the calling thread still has its locks. Returns
     * what the write does.
     *
     * @throws SQLException if the write or its commit fails; with SQLSTATE 08007 if the outcome is unknown
     */
    default @Nullable Object runGuarded(Write write) throws SQLException {
        throw new SQLFeatureNotSupportedException(getClass().getName() + " does not implement runGuarded");
    }

    /**
     * Whether last resource commit is enabled, so that one branch that cannot be prepared may share a transaction with
     * others.
     */
    default boolean databasesDecide() {
        return false;
    }

    /**
     * Called when a resource's data source closes, so that the recovery of later transactions does not wait for its
     * database. May wait a second for the coordinator.
     */
    default void closed(ResourceName resource) {}

    /** Enlists a resource and writes to it. */
    interface Write {
        @Nullable
        Object run() throws SQLException;
    }

    /** Opens a branch: takes a connection and starts the branch on it. */
    interface BranchFactory {
        Branch open(BranchId id, BranchContext context) throws SQLException;

        /**
         * Returns how many of this factory's branches can have a connection at a time, so that {@link #open} waits for
         * one of them; 0 if that is not known. Must not block.
         */
        default int capacity() {
            return 0;
        }
    }

    /** The operations of a transaction that its branches may use. Thread-safe. */
    interface BranchContext {
        /** Milliseconds until the transaction's timeout; 0 or less when that has passed. */
        long millisLeft();

        /**
         * Throws if the transaction accepts no more work; see {@link Enlister#enlist}. It is cheap, and is called
         * before each statement.
         */
        void requireActive() throws SQLException;

        /**
         * Called before each statement that changes rows. A query that only locks them does not count. Cheap.
         *
         * @throws SQLException if the write is a risk that is refused. The transaction can then only roll back
         */
        default void beforeChange() throws SQLException {}

        /** Called before a savepoint is set in a branch, by SQL or by JDBC. */
        default void beforeSavepoint() {}

        /** Returns the isolation level and access mode of the transaction. */
        default BranchSettings settings() {
            return BranchSettings.DEFAULTS;
        }

        /**
         * Whether the transaction is committing and depends on distributed locks. The thread loses those locks if a
         * branch's result is unknown, so a branch that a recovery agent has to finish should wait for the agent.
         */
        default boolean reliesOnLocks() {
            return false;
        }

        /** Whether the transaction consists of this branch alone, and would commit without a lock now. */
        default boolean isOnlyParticipant() {
            return false;
        }

        /**
         * Whether this process serves calls, a message or a job in the transaction, so that the branch has to tell
         * plain reads from other statements. Cheap.
         */
        default boolean servesCalls() {
            return false;
        }

        /**
         * Notes a statement that is no plain read, if this process {@linkplain #servesCalls serves calls}.
         *
         * @param writes false for a query that writes only if one of its functions does
         */
        default void onPossibleWrite(boolean writes) {}

        /**
         * Returns the settings of the method that the calling thread runs in this branch; null unless that method began
         * after the transaction. Cheap.
         */
        default @Nullable BranchSettings settingsOfMethod(BranchId branch) {
            return null;
        }

        /** Has the action run when the method of {@link #settingsOfMethod} ends, on that method's thread. */
        default void atEndOfMethod(BranchId branch, Runnable action) {}

        /** Returns the isolation level with which a branch has to begin, or {@link BranchSettings#DEFAULT_ISOLATION}. */
        default int isolationOf(BranchId branch) {
            BranchSettings ofMethod = settingsOfMethod(branch);
            return (ofMethod == null ? settings() : ofMethod).isolation();
        }

        /**
         * Returns the branch that takes the place of one that has {@linkplain Branch#endIfIdle ended early}, and opens it
         * if there is none.
         */
        default Branch successorOf(BranchId ended) throws SQLException {
            throw new SQLException("branch " + ended + " has ended", "25000");
        }

        /**
         * Marks the transaction for rollback. Does nothing once its commit or rollback has begun.
         *
         * @param reason the reason, worded to follow a colon in a message
         * @param cause becomes the cause of the application's RollbackException
         */
        void setRollbackOnly(String reason, Throwable cause);
    }
}
