package io.nemcon.torture.matrix;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.WorkKind;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Orders transactions from apps, and numbers them. Used by one thread. */
final class Orderer {

    private static final int TRIES = 4;
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(500);

    private int last;

    /** Orders a transaction, and returns the order's id. */
    String order(MatrixProcess app, WorkKind kind) {
        last++;
        String id = "order-" + last;
        app.child().tell(PointApp.DO + " " + id + " " + kind);
        return id;
    }

    /**
     * Orders a few transactions, until one commits. After a fault the first ones may meet a session that has ended, or
     * a data source that checks only once a second whether its database may be used.
     *
     * @return what the app was told of the last one; null if nothing
     */
    @Nullable
    ObservedOutcome orderUntilCommitted(MatrixProcess app, WorkKind kind, Book book, long timeoutMs)
            throws InterruptedException {
        ObservedOutcome told = null;
        for (int i = 0; i < TRIES && told != ObservedOutcome.COMMITTED; i++) {
            Thread.sleep(i * BETWEEN_TRIES.toMillis());
            told = book.awaitTold(order(app, kind), timeoutMs);
        }
        return told;
    }
}
