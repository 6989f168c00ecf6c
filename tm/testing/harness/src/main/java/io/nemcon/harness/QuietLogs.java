package io.nemcon.harness;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** Silences warnings of this process about what it does on purpose. */
public final class QuietLogs {

    private QuietLogs() {}

    /**
     * Silences warnings about lost connections: this process asks nodes that are still starting, or that it has killed.
     *
     * @param more names of other loggers to silence
     */
    public static void ofLostConnections(String... more) {
        silence("io.nemcon.wire.client");
        for (String name : more) {
            silence(name);
        }
    }

    private static void silence(String name) {
        if (LoggerFactory.getLogger(name) instanceof Logger logger) {
            logger.setLevel(Level.ERROR);
        }
    }
}
