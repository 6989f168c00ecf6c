package io.nemcon.client.internal;

import java.util.stream.Stream;

/**
 * Marks the cause of a rollback as a violated constraint that the application has learned of from an earlier statement, and not from the
 * commit. It is a suppressed exception of that cause, which therefore stays the driver's own.
 */
public final class EarlierFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private EarlierFailure() {
        super(
                "this error has failed the whole transaction. To go on after it, set a savepoint before the statement",
                null,
                false,
                false);
    }

    public static void mark(Throwable failure) {
        if (!isOne(failure)) {
            failure.addSuppressed(new EarlierFailure());
        }
    }

    public static boolean isOne(Throwable failure) {
        return Stream.of(failure.getSuppressed()).anyMatch(EarlierFailure.class::isInstance);
    }
}
