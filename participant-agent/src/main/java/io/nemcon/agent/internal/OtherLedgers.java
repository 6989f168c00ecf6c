package io.nemcon.agent.internal;

import io.nemcon.core.id.GroupId;
import java.sql.SQLException;

/**
 * Lets the ledgers and groups that use one database see each other. A sign has a name, and belongs to a database
 * session, so a ledger that has ended leaves none. All processes of one group may show the same sign.
 */
public interface OtherLedgers extends AutoCloseable {

    /** A resource that can show signs. */
    interface Owner {
        /** Called once by the resource's agent. */
        OtherLedgers otherLedgers();
    }

    /**
     * The result of looking for a sign.
     *
     * @param found whether another ledger shows it
     * @param obstacle why this database cannot show signs; empty if it can, or if no other process can reach it
     */
    record Sighting(boolean found, String obstacle) {
        public static final Sighting NONE = new Sighting(false, "");
    }

    /** Shows a sign on the agent's connection, and looks for that of another ledger. Agent thread only. */
    Sighting announce(String name, GroupId own) throws SQLException;

    /**
     * Shows a sign unless another ledger does. Of two ledgers that call this, at least one finds the other. The first
     * call opens a connection, and later ones restore the sign if that has broken. Thread-safe.
     */
    Sighting claim(String name, GroupId own) throws SQLException;

    /** Removes a sign that {@link #claim} has shown. Thread-safe. */
    void release(String name, GroupId own) throws SQLException;

    @Override
    void close();
}
