package io.nemcon.xa.handle;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a branch may have lost its database session. Some drivers reconnect by themselves, so later statements
 * and even the commit would succeed, but without the earlier work. Thread-safe.
 */
public final class SessionGuard {

    private final WorkListener listener;
    private volatile @Nullable SQLException loss;

    SessionGuard(WorkListener listener) {
        this.listener = listener;
    }

    /** Notes the error of a call on the connection. */
    public void onError(SQLException error) {
        if (listener.losesSession(error)) {
            lose(error);
        }
    }

    void lose(SQLException error) {
        if (loss == null) {
            loss = error;
        }
    }

    /** Whether a loss has been noticed. Does not call the driver. */
    boolean isLost() {
        return loss != null;
    }

    /** Returns the error that shows the loss; null if there was none. Sends nothing. */
    public @Nullable SQLException loss() {
        if (loss == null) {
            try {
                listener.requireSameSession();
            } catch (SQLException replaced) {
                lose(replaced);
            }
        }
        return loss;
    }

    /** Throws if there is a {@link #loss}. */
    public void require() throws SQLException {
        SQLException cause = loss();
        if (cause != null) {
            throw new SQLException(
                    "the transaction's connection was lost (" + cause.getMessage()
                            + "); roll the transaction back and retry it",
                    "08003",
                    cause);
        }
    }
}
