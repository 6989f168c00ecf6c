package io.nemcon.xa.redo.internal;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers whether a database captures changes for a redo log. The answer that it does not is used for five seconds
 * only, so every branch that begins later than that after the installation is captured. For the same reason a thread
 * does not rely on the old answer while another one is asking. Thread-safe.
 */
public final class CaptureStatus {

    private static final long ANSWER_VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Asks the database whether the capture is installed. */
    @FunctionalInterface
    public interface Query {
        boolean run() throws SQLException;
    }

    private record Answer(boolean installed, long askedNanos) {}

    private volatile @Nullable Answer last;

    /** Waits after an installation until no application relies on an answer from before it. */
    public static void awaitNewAnswers() throws SQLException {
        try {
            TimeUnit.NANOSECONDS.sleep(ANSWER_VALID_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException(
                    "the triggers are installed, but the wait for running applications to find them was interrupted",
                    "57014",
                    interrupted);
        }
    }

    /** Whether the capture is installed. Runs the query only if there is no valid answer. */
    public boolean isInstalled(Query query) throws SQLException {
        Answer known = last;
        if (known != null && (known.installed || System.nanoTime() - known.askedNanos < ANSWER_VALID_NANOS)) {
            return known.installed;
        }
        return refresh(query);
    }

    /** Runs the query, and remembers and returns its answer. */
    public boolean refresh(Query query) throws SQLException {
        long askedNanos = System.nanoTime();
        boolean installed = query.run();
        remember(installed, askedNanos);
        return installed;
    }

    /** @param askedNanos the value of {@link System#nanoTime} before the query was sent */
    public void remember(boolean installed, long askedNanos) {
        last = new Answer(installed, askedNanos);
    }
}
