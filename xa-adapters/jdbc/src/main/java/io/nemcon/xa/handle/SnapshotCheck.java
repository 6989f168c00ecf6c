package io.nemcon.xa.handle;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a branch on MySQL or MariaDB takes its snapshot after its last lock. InnoDB takes the snapshot at the
 * first read without a row lock. The text of a statement shows most such reads, but not those of triggers and stored
 * functions, and the server shows snapshots only to privileged users. So a marker is committed before the lock, and the
 * branch has to see it before its next query, or at its end. The text only decides how early a snapshot is noticed.
 * Thread-safe.
 */
final class SnapshotCheck {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCheck.class);

    private static final SqlText.Fact<Boolean> TAKES_SNAPSHOT = new SqlText.Fact<>(SnapshotCheck::takesSnapshot);

    private final SnapshotMarkers markers;
    private final Connection connection;

    private volatile boolean taken;

    /** The marker of the last lock; null if there is none, or if the branch has seen it. */
    private volatile SnapshotMarkers.@Nullable Marker unseen;

    SnapshotCheck(SnapshotMarkers markers, Connection connection) {
        this.markers = markers;
        this.connection = connection;
    }

    /** Returns false if the branch is known to have a snapshot, or if that could not be checked later. */
    boolean allowsLock() {
        if (taken) {
            return false;
        }
        try {
            unseen = markers.commitMarker();
            return true;
        } catch (SQLException failed) {
            LOG.warn("A lock after the first statement of a transaction is refused: {}", failed.getMessage());
            return false;
        }
    }

    /** Returns why the statement must not run, if it must not. */
    Optional<String> beforeStatement(SqlText text) {
        if ((taken && unseen == null) || !text.get(TAKES_SNAPSHOT)) {
            return Optional.empty();
        }
        taken = true;
        return verify();
    }

    /** Whether the text is a query that reads a table without locking its rows. */
    private static boolean takesSnapshot(SqlText text) {
        Tokens tokens = text.tokens();
        int from = tokens.find(0, "from");
        while (tokens.is(from + 1, "dual")) {
            from = tokens.find(from + 1, "from");
        }
        return tokens.isAny(text.start(), "select", "with")
                && from < tokens.size()
                && !tokens.hasSequence("for", "update")
                && !tokens.hasSequence("for", "share")
                && !tokens.hasSequence("in", "share", "mode");
    }

    /** Returns why the branch's reads can't be trusted, if they can't. */
    Optional<String> verify() {
        SnapshotMarkers.Marker marker = unseen;
        try {
            if (marker == null || marker.isVisibleTo(DriverConnections.unwrapFully(connection))) {
                unseen = null;
                return Optional.empty();
            }
            return Optional.of(tooLate(""));
        } catch (SQLException failed) {
            return Optional.of(tooLate(" (" + failed.getMessage() + ")"));
        }
    }

    private static String tooLate(String detail) {
        return "the transaction requested a lock too late: its snapshot can't be shown to be newer than the lock"
                + detail
                + ". A trigger or a stored function may have read a table before; lock first, then use the connection";
    }
}
