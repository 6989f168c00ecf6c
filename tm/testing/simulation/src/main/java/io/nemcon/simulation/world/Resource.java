package io.nemcon.simulation.world;

import io.nemcon.simulation.database.SimDatabase;

/** A database, with the way in which applications use it. */
public record Resource(SimDatabase database, Access access) {

    /** The way in which branches are prepared. */
    enum Access {
        /** By two-phase SQL, with a witness. */
        SQL,
        /** Never: the database has no PREPARE, and its own commit decides. */
        PLAIN,
        /** By the driver's XAResource, which has no witness. */
        XA,
        /** Like {@link #XA}, and enlisted as a message broker, which commits last. */
        BROKER,
        /** In undo mode: branches commit, and can be undone. */
        UNDO
    }

    boolean isXa() {
        return access == Access.XA || isBroker();
    }

    boolean isBroker() {
        return access == Access.BROKER;
    }

    /** Whether its branches can be prepared. */
    boolean prepares() {
        return access != Access.PLAIN;
    }

    boolean isUndo() {
        return access == Access.UNDO;
    }
}
