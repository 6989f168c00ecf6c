package io.nemcon.xa.handle;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a branch may have lost its database session. Some drivers reconnect by themselves, so later statements
 * and even the commit would succeed, but without the earlier work. Thread-safe.
 */
final class SessionGuard {

    private final WorkListener listener;
    private volatile @Nullable SQLException loss;

    SessionGuard(WorkListener listener) {
        this.listener = listener;
    }

    void onError(SQLException error) {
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
    @Nullable
    SQLException check() {
        if (loss == null) {
            try {
                listener.requireSameSession();
            } catch (SQLException replaced) {
                lose(replaced);
            }
        }
        return loss;
    }

    void require() throws SQLException {
        SQLException cause = check();
        if (cause != null) {
            throw new SQLException(
                    "the transaction's connection was lost (" + cause.getMessage()
                            + "); roll the transaction back and retry it",
                    "08003",
                    cause);
        }
    }
}
