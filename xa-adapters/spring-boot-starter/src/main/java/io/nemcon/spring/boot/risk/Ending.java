package io.nemcon.spring.boot.risk;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a piece of {@link Work} has ended.
 *
 * @param status of the HTTP response; 0 if there is none
 * @param callerCommits whether a transaction has started the work, and commits without learning of its result
 * @param runsAgain whether it is a job, whose next run takes up the items that are left
 */
record Ending(@Nullable Throwable thrown, int status, boolean callerCommits, boolean runsAgain) {
    static final Ending NORMAL = new Ending(null, 0, false, false);

    private static final int FIRST_SERVER_ERROR = 500;

    /** A chain of causes can be circular. */
    private static final int CAUSES_MAX = 32;

    /** Returns the exception and its causes. */
    List<Throwable> causes() {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    /** Returns null unless the work has ended with a failure. */
    @Nullable
    String describeFailure() {
        if (thrown != null) {
            return "has thrown " + thrown.getClass().getName();
        }
        return status >= FIRST_SERVER_ERROR ? "has answered with the status " + status : null;
    }
}
