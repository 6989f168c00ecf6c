package io.nemcon.simulation.database;

import io.nemcon.simulation.machine.Machine;
import org.jspecify.annotations.Nullable;

/** The server's side of one connection. */
final class SimBackend {

    final long id;
    final Machine client;
    boolean alive = true;

    /** Whether the client's socket is gone. This side may not have noticed it yet. */
    boolean abandoned;

    /** For how long the server has not been able to reach the client. */
    long silentNs;

    @Nullable
    Work work;

    /** Tells the waiting caller of the current command that the connection has ended. */
    @Nullable
    Runnable onEnd;

    SimBackend(long id, Machine client) {
        this.id = id;
        this.client = client;
    }

    void end() {
        alive = false;
        Runnable told = onEnd;
        if (told != null) {
            told.run();
        }
    }
}
