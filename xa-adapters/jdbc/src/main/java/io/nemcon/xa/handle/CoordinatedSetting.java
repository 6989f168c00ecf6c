package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.Statement;

/**
 * A setting that a branch's connection needs only if the transaction is coordinated or the application unwraps the
 * connection, which may show at any time before the commit. Applying it twice does no harm. Thread-safe.
 */
public final class CoordinatedSetting {

    /** The SQLSTATE with which PostgreSQL refuses all but a rollback after an error. */
    private static final String IN_FAILED_TRANSACTION = "25P02";

    public interface Action {
        /** Sends the setting inside the open transaction, without taking its snapshot. */
        void run() throws SQLException;

        /** Called before the application can use the driver unobserved. Returns whether this branch needs it for that. */
        default boolean beforeDriverAccess() {
            return false;
        }

        /** Returns a sentence on how the setting may have ended the connection; empty if that is unlikely. */
        default String causeOfLoss() {
            return "";
        }
    }

    /** When the setting is needed, besides {@link Action#beforeDriverAccess}. */
    public enum Need {
        NONE,
        COORDINATION,
        COORDINATION_OR_DRIVER_ACCESS
    }

    private final Action action;
    private final Need need;
    private volatile boolean needed;
    private volatile boolean applied;
    private volatile boolean mayStream;
    private volatile boolean unwrapped;

    public CoordinatedSetting(Action action, Need need) {
        this.action = action;
        this.need = need;
    }

    boolean isForCoordination() {
        return need != Need.NONE;
    }

    /** Returns whether it has to be applied now, because the application may send no further statement through Nemcon. */
    boolean beforeDriverAccess() {
        return action.beforeDriverAccess() || needed || need == Need.COORDINATION_OR_DRIVER_ACCESS;
    }

    /** Names the setting in the error of a lost connection, if it may be the cause. */
    SQLException explained(SQLException error) {
        String cause = ConnectionErrors.isConnectionError(error) ? action.causeOfLoss() : "";
        return cause.isEmpty()
                ? error
                : new SQLException(error.getMessage() + " " + cause, error.getSQLState(), error.getErrorCode(), error);
    }

    /** Notes that the setting is needed. Returns whether it still has to be applied. */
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
