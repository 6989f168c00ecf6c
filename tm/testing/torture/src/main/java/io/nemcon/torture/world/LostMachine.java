package io.nemcon.torture.world;

import io.nemcon.core.text.Plurals;
import io.nemcon.harness.database.BankServer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The loss of an app's machine. No database sees its connections close, and the proxies between them still answer, so
 * only the timeouts that the app has set in the servers can release its rows. The fault lasts until they have.
 */
final class LostMachine {

    /**
     * The apps' transactions time out after 15 seconds. This leaves time for a wait for a row, for MySQL's shortest
     * timeout after that, and for faults of the databases.
     */
    private static final Duration RELEASE_TIMEOUT = Duration.ofMinutes(2);

    /** MySQL refreshes its list of transactions only if nobody has read it for a while. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private final TortureWorld world;
    private final String app;
    private final String incarnation;
    private final List<Runnable> closeConnections = new ArrayList<>();

    LostMachine(TortureWorld world, String app) {
        this.world = world;
        this.app = app;
        this.incarnation = world.app(app).incarnation();
    }

    /** The next incarnation starts while the rows of this one are still locked. */
    Blow vanishing(Blow kill) {
        return new Blow(
                kill.victim(),
                () -> {
                    Stream.concat(world.cast().databases().stream(), world.cast().nodes().stream())
                            .forEach(peer ->
                                    closeConnections.add(world.link(app, peer).silenceOpenConnections()));
                    kill.striking().run();
                },
                () -> {
                    try {
                        kill.undoing().run();
                        awaitRowsFree();
                    } finally {
                        closeConnections.forEach(Runnable::run); // The servers have no room for idle ones.
                    }
                });
    }

    Blow freezing(Blow pause) {
        return new Blow(pause.victim(), pause.striking(), () -> {
            try {
                awaitRowsFree();
            } finally {
                pause.undoing().run();
            }
        });
    }

    private void awaitRowsFree() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        for (String left = describeLocks(); !left.isEmpty(); left = describeLocks()) {
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        RELEASE_TIMEOUT.toSeconds() + " s after the machine of " + incarnation + " was lost, " + left);
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    /** Returns an empty text if the lost machine has no locked rows. */
    private String describeLocks() {
        try {
            int count = 0;
            for (BankServer server : world.banks().servers()) {
                count += server.lockingTransactionsOf(incarnation);
            }
            return count == 0
                    ? ""
                    : Plurals.count(count, "transaction of it still locks", "transactions of it still lock") + " rows";
        } catch (SQLException away) {
            return "a database does not answer: " + away.getMessage();
        }
    }
}
