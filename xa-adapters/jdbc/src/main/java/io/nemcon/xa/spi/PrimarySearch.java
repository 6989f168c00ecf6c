package io.nemcon.xa.spi;

import io.nemcon.agent.internal.Uninterruptible;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the first writable server of a list. All servers are tried at once, so that one which does
 * not answer delays the others by a second at most. Used once, by one thread.
 */
final class PrimarySearch {

    private static final long PREFERENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Limit of a whole search, for callers that have none of their own. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Reached(Connection connection, boolean readOnly) {}

    /** Opens a connection to one server. */
    interface Opener {
        Connection open(String url) throws SQLException;
    }

    private final List<CompletableFuture<Reached>> attempts;

    private PrimarySearch(List<CompletableFuture<Reached>> attempts) {
        this.attempts = attempts;
    }

    /**
     * Returns a read-only server's connection if no server is writable.
     *
     * @throws SQLException the first server's error if none answers
     */
    static Connection connect(ServerLists lists, String list, Opener opener) throws SQLException {
        PrimarySearch search = new PrimarySearch(
                lists.split(list).stream().map(url -> start(lists, url, opener)).toList());
        Reached chosen = search.await();
        for (CompletableFuture<Reached> attempt : search.attempts) {
            var unused = attempt.thenAccept(reached -> {
                if (!reached.equals(chosen)) {
                    Connecting.close(reached.connection());
                }
            });
        }
        if (chosen == null) {
            throw search.failure();
        }
        return chosen.connection();
    }

    private static CompletableFuture<Reached> start(ServerLists lists, String url, Opener opener) {
        CompletableFuture<Reached> attempt = new CompletableFuture<>();
        Connecting.inBackground(() -> {
            Connection connection = null;
            try {
                connection = opener.open(url);
                attempt.complete(new Reached(connection, lists.isReadOnly(connection)));
            } catch (SQLException | RuntimeException e) {
                Connecting.close(connection);
                attempt.completeExceptionally(e);
            }
        });
        return attempt;
    }

    private @Nullable Reached await() {
        long startNanos = System.nanoTime();
        while (true) {
            long waitedNanos = System.nanoTime() - startNanos;
            List<CompletableFuture<Reached>> pending = new ArrayList<>();
            Reached readOnly = null;
            boolean preferring = waitedNanos < PREFERENCE_NANOS;
            for (CompletableFuture<Reached> attempt : attempts) {
                if (!attempt.isDone()) {
                    pending.add(attempt);
                } else if (!attempt.isCompletedExceptionally()) {
                    Reached reached = attempt.join();
                    if (!reached.readOnly() && (pending.isEmpty() || !preferring)) {
                        return reached;
                    }
                    readOnly = readOnly == null && reached.readOnly() ? reached : readOnly;
                }
            }
            if (pending.isEmpty() || waitedNanos >= LIMIT_NANOS) {
                return readOnly;
            }
            awaitAny(pending, (preferring ? PREFERENCE_NANOS : LIMIT_NANOS) - waitedNanos);
        }
    }

    private static void awaitAny(List<CompletableFuture<Reached>> pending, long nanos) {
        try {
            Uninterruptible.await(CompletableFuture.anyOf(pending.toArray(CompletableFuture<?>[]::new)), nanos);
        } catch (TimeoutException | ExecutionException changed) {
            // The caller looks at every attempt again.
        }
    }

    private SQLException failure() {
        Throwable first = attempts.get(0).handle((reached, error) -> error).getNow(null);
        return first == null
                ? new SQLTimeoutException("none of the servers in the URL answered", "08001")
                : Connecting.thrown(first);
    }
}
