package io.nemcon.harness.database;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.SQLException;
import java.time.Duration;

/** Waits for a state of a server, which may refuse connections in the meantime. */
final class Waiting {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);

    /** An {@link SQLException} counts as false. */
    interface Condition {
        boolean holds() throws IOException, SQLException;
    }

    private Waiting() {}

    /** @param what the condition as text, for the message of a timeout */
    static void until(String what, Condition condition) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String lastError = "";
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (SQLException notYet) {
                lastError = " (" + notYet.getMessage() + ")";
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("not within " + TIMEOUT.toSeconds() + " s: " + what + lastError);
            }
            try {
                Thread.sleep(POLL.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting until " + what);
            }
        }
    }
}
