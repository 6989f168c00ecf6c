package io.nemcon.xa.handle;

import java.sql.Connection;
import java.sql.SQLException;

/** Commits markers by which a transaction can find out whether its snapshot is older than a given moment. */
public interface SnapshotMarkers {

    /** A committed change. Only snapshots that were taken after its commit show it. */
    interface Marker {

        /** Reads the marker in the connection's transaction, which takes a snapshot if it has none. */
        boolean isVisibleTo(Connection connection) throws SQLException;
    }

    /** Commits a new marker over a connection of its own. */
    Marker commitMarker() throws SQLException;
}
