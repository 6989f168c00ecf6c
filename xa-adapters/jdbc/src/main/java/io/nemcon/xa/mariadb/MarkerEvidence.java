package io.nemcon.xa.mariadb;

import io.nemcon.xa.failover.CommitEvidence;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a lost commit by its missing commit marker. The timeline is the random number of the marker table, and the
 * position is the marker's time. A marker counts as present while its branch is prepared, because recovery commits such
 * a branch. A missing marker proves nothing if it may have been purged, or if the table was dropped or emptied, which
 * changes its number. Thread-safe.
 */
abstract class MarkerEvidence implements CommitEvidence {

    /** Returns the table's number; null if there is no table, or no number in it. */
    abstract @Nullable Long tableNumber(Connection connection) throws SQLException;

    /** Returns a query that finds the commit's marker. */
    abstract String findMarker(Commit commit);

    /** Returns a query that finds a purge watermark at or above the commit's position. */
    abstract String findPurge(Commit commit);

    abstract String tableName();

    /** Returns the unit of the markers' times, which count from 1970. */
    abstract TimeUnit timeUnit();

    @Override
    public final Optional<String> limitation(Connection connection) {
        return Optional.empty();
    }

    @Override
    public final Optional<String> loss(Connection connection, Commit commit) throws SQLException {
        Long number = tableNumber(connection);
        if (number == null || number != commit.timeline()) {
            return Optional.empty();
        }
        String marker = findMarker(commit);
        // The last query covers a purge that was rolled back between the two before it.
        boolean lost = Queries.text(connection, marker) == null
                && !Queries.findsUncommitted(connection, marker)
                && !Queries.findsUncommitted(connection, findPurge(commit))
                && !Queries.findsUncommitted(connection, marker);
        return lost ? Optional.of(describeLoss(connection, commit)) : Optional.empty();
    }

    /** Says which period an operator has to look at. */
    private String describeLoss(Connection connection, Commit commit) throws SQLException {
        long dayBefore = commit.position() - timeUnit().convert(1, TimeUnit.DAYS);
        String newest = Queries.text(
                connection,
                "SELECT MAX(prepared_at) FROM " + tableName() + " WHERE prepared_at BETWEEN " + dayBefore + " AND "
                        + commit.position());
        return "the commit marker of "
                + (commit.branch() == null ? "the newest committed branch" : "branch " + commit.branch())
                + " is missing in " + tableName() + ", although it was not purged: the server has lost that branch of "
                + timeOf(commit.position()) + ", and possibly "
                + (newest == null ? "earlier ones" : "all since " + timeOf(Long.parseLong(newest)));
    }

    private Instant timeOf(long position) {
        return Instant.ofEpochMilli(timeUnit().toMillis(position));
    }
}
