package io.nemcon.xa.testkit;

import org.jspecify.annotations.Nullable;

/**
 * Has a driver throw once instead of the answer: at the next command with a given text, which the real database has
 * carried out or has not. The connection lives on. Thread-safe.
 */
public final class Lie {

    private @Nullable String text;
    private boolean done;
    private @Nullable Exception thrown;

    /** What a driver does. */
    interface Deed {
        @Nullable
        Object run() throws Throwable;
    }

    /** @param carriedOut whether the real database does it before this is thrown */
    public synchronized void tellAt(String command, boolean carriedOut, Exception thrownThen) {
        text = command;
        done = carriedOut;
        thrown = thrownThen;
    }

    /** Whether there is one that was not told; a test with such a one has shown nothing. */
    public synchronized boolean isUntold() {
        return text != null;
    }

    /** Carries the command out, unless it is the one to lie about. */
    @Nullable
    Object about(String command, Deed deed) throws Throwable {
        Exception lie = takeFor(command);
        if (lie == null) {
            return deed.run();
        }
        if (done) {
            deed.run();
        }
        throw lie;
    }

    private synchronized @Nullable Exception takeFor(String command) {
        if (text == null || !command.contains(text)) {
            return null;
        }
        text = null;
        return thrown;
    }
}
