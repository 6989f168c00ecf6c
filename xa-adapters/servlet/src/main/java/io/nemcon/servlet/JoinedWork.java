package io.nemcon.servlet;

import io.nemcon.client.context.JoinedScope;
import jakarta.servlet.ServletException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work in a caller's transaction, on the thread that runs it. */
interface JoinedWork<X extends Exception, Y extends Exception> {

    void run() throws X, Y;

    /** Runs the work and leaves the transaction. If the work throws, the transaction is marked for rollback. */
    static <X extends Exception, Y extends Exception> void run(JoinedScope joined, String call, JoinedWork<X, Y> work)
            throws X, Y {
        try (joined) {
            try {
                work.run();
            } catch (Throwable failed) {
                mark(
                        joined,
                        call,
                        failed instanceof ServletException && failed.getCause() != null ? failed.getCause() : failed);
                throw failed;
            }
        }
    }

    private static void mark(JoinedScope joined, String call, Throwable failure) {
        try {
            joined.setRollbackOnly(call, failure);
        } catch (IllegalStateException itsEndHasBegun) {
            Logger log = LoggerFactory.getLogger(JoinedWork.class);
            log.debug("the transaction could not be marked for rollback: {}", itsEndHasBegun.getMessage());
        }
    }
}
