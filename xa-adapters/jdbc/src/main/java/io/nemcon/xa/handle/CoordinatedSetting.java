package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.Statement;

/**
 * A setting that a branch's connection needs only if the transaction is coordinated, which may show at any time before
 * its commit. Applying it twice does no harm. Thread-safe.
 */
public final class CoordinatedSetting {

    /** The SQLSTATE with which PostgreSQL refuses all but a rollback after an error. */
    private static final String IN_FAILED_TRANSACTION = "25P02";

    /** Sends the setting inside the open transaction, without taking its snapshot. */
    public interface Action {
        void run() throws SQLException;
    }

    private final Action action;
    private final boolean forDriverAccess;
    private volatile boolean needed;
    private volatile boolean applied;
    private volatile boolean mayStream;
    private volatile boolean unwrapped;

    /** @param forDriverAccess whether it is needed too once the application can use the driver unobserved */
    public CoordinatedSetting(Action action, boolean forDriverAccess) {
        this.action = action;
        this.forDriverAccess = forDriverAccess;
    }

    boolean isForDriverAccess() {
        return forDriverAccess;
    }

    /** Notes that the transaction is coordinated. Returns whether the setting still has to be applied. */
    boolean require() {
        needed = true;
        return !applied;
    }

    /**
     * Whether the connection may be in the middle of a streamed result or a COPY, which another command would refuse,
     * wait for, or load all at once.
     */
    boolean mayBeOccupied(boolean hasOpenStatements) {
        return unwrapped || (mayStream && hasOpenStatements);
    }

    /** Notes that the application can use the driver unobserved. */
    void onUnwrapped() {
        unwrapped = true;
    }

    void beforeStatement(Statement statement) throws SQLException {
        if (!applied && statement.getFetchSize() != 0) {
            mayStream = true;
        }
        applyIfDue();
    }

    /** A database may undo the setting with the work. */
    void onRollbackToSavepoint() {
        applied = false;
    }

    void applyIfDue() throws SQLException {
        if (!needed || applied) {
            return;
        }
        try {
            action.run();
            applied = true;
        } catch (SQLException e) {
            if (!IN_FAILED_TRANSACTION.equals(e.getSQLState())) { // Otherwise it is due again at the next statement.
                throw e;
            }
        }
    }
}
