package io.nemcon.torture.world;

import java.io.IOException;
import java.sql.SQLException;

/**
 * A fault that is about to begin, with its victims determined. Used by one thread.
 *
 * @param victim names of the victims, for people
 * @param undoing heals the victims
 */
record Blow(String victim, Act striking, Act undoing) {

    /** One half of a fault. */
    interface Act {
        void run() throws IOException, SQLException, InterruptedException;
    }
}
