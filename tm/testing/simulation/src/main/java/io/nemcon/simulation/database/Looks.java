package io.nemcon.simulation.database;

import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Queries a database over new connections until something is known, in bounded time. Blocks. */
record Looks(SimDatabase database, Machine machine, Host host) {

    private static final long PATIENCE_NS = 2_000_000_000L;
    private static final long PAUSE_NS = 200_000_000L;

    /** One attempt; returns null if another one is needed. */
    interface Look<T> {
        @Nullable
        T take(DatabaseSession session) throws DatabaseException;
    }

    /** @param tooLate makes the result when the time is over; gets the last error in words */
    <T> T until(Look<T> look, Function<String, T> tooLate) {
        long untilNs = host.nanoTime() + PATIENCE_NS;
        String trouble = "still busy";
        while (host.nanoTime() - untilNs < 0) {
            DatabaseSession session = null;
            try {
                session = DatabaseSession.open(database, machine, host);
                while (host.nanoTime() - untilNs < 0) {
                    T found = look.take(session);
                    if (found != null) {
                        return found;
                    }
                    DatabaseSession.sleep(host, PAUSE_NS);
                }
            } catch (DatabaseException failed) {
                trouble = String.valueOf(failed.getMessage());
                pause();
            } finally {
                if (session != null) {
                    session.close();
                }
            }
        }
        return tooLate.apply(trouble);
    }

    private void pause() {
        try {
            host.sleep(PAUSE_NS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
