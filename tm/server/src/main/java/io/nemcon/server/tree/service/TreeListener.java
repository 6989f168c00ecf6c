package io.nemcon.server.tree.service;

import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.TreeCommand;
import org.jspecify.annotations.Nullable;

/** The port that serves the tree to clients. Its methods are called on the tree's thread, except {@link #stopped}. */
public interface TreeListener {

    /**
     * Called after each change, before the next one.
     *
     * @param command null if nodes were removed because their pins are gone
     */
    void applied(@Nullable TreeCommand command, Outcome outcome);

    /** The tree was replaced by a snapshot, so some changes were not reported. */
    void replaced();

    /** Whether this connection is open. The commands of a closed one are not sent any more. */
    boolean isConnected(long connection);

    /** Returns the address of a session's client; null unless it is connected to this port. */
    default @Nullable String clientAddress(long session) {
        return null;
    }

    /** It is unknown whether commands of this connection will be applied. It has to be closed before this returns. */
    void lost(long connection, String why);

    /** Called about ten times a second. */
    void tick(long nowNanos);

    /** Called when the thread has finished its work for the moment, so that replies can be sent together. */
    void flush();

    /** The tree has failed, or its node is closing. Called once, on any thread. */
    void stopped();
}
