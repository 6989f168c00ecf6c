package io.nemcon.xa.postgresql;

import io.nemcon.agent.Position;
import java.sql.SQLException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how far the server's write-ahead log had come at the newest commit of this process. A promoted standby
 * tells where its replay ended, so the two show whether it lacks commits. Transaction ids show that only until other
 * programs have used them again. Thread-safe.
 *
 * <p>The position is read just before a branch is prepared or decided. A server whose replay ended before it has
 * certainly lost that branch, and one that received everything is never suspected.
 */
final class NewestCommit {

    /** SQL expression for the position. */
    static final String POSITION = "pg_catalog.pg_current_wal_insert_lsn()";

    /** SQL expression in its place where the position is not read. */
    static final String NO_POSITION = "null";

    /** SQL condition: whether this role may read both positions. */
    static final String ALLOWED = PostgresFunctions.mayCall("pg_current_wal_insert_lsn()") + " and "
            + PostgresFunctions.mayCall("pg_last_wal_replay_lsn()");

    private record Place(long timeline, long position) {}

    /** One branch's share. */
    final class OfBranch {

        private final long timeline;
        private final boolean hasAsynchronousStandby;

        private OfBranch(long timeline, boolean hasAsynchronousStandby) {
            this.hasAsynchronousStandby = hasAsynchronousStandby;
            this.timeline = timeline;
        }

        boolean readsPosition() {
            return timeline != PostgresTimelines.UNKNOWN;
        }

        /** Returns the SQL expression whose value {@link #committed} takes. */
        String expression() {
            return readsPosition() ? POSITION : NO_POSITION;
        }

        /** Called when the transaction is decided to commit. */
        void committed(@Nullable String position) {
            if (position != null) {
                Place place = new Place(timeline, parse(position));
                if (!place.equals(newest.accumulateAndGet(place, NewestCommit::later))) {
                    return;
                }
                if (hasAsynchronousStandby) {
                    group.committedAheadOfStandbyAt(place.timeline, place.position);
                } else {
                    group.committedAt(place.timeline, place.position);
                }
            }
        }
    }

    private final AtomicReference<@Nullable Place> newest = new AtomicReference<>();

    private volatile Position.Commits group = (timeline, position) -> {};

    /** Asks for the privilege first, because the server would log its refusal. A standby has no such position yet. */
    static boolean canReadPosition(PostgresIdentity.Answers server) throws SQLException {
        return "t".equals(server.to("select " + ALLOWED))
                && PostgresFunctions.ifAvailable(
                                server, "select 1, case when not pg_is_in_recovery() then " + POSITION + " end")
                        != null;
    }

    /** See {@link Position#reportCommitsTo}. */
    void reportTo(Position.Commits listener) {
        group = listener;
    }

    /** @param timeline of the branch's server; {@link PostgresTimelines#UNKNOWN} to read no position */
    OfBranch ofBranch(long timeline, boolean hasAsynchronousStandby) {
        return new OfBranch(timeline, hasAsynchronousStandby);
    }

    private static @Nullable Place later(@Nullable Place known, @Nullable Place next) {
        boolean keeps =
                next == null || known != null && known.timeline == next.timeline && known.position >= next.position;
        return keeps ? known : next;
    }

    /** See {@link Position#lostCommits}. */
    String lostBy(PostgresIdentity.Answers server) throws SQLException {
        Place known = newest.get();
        return known == null ? "" : lostBy(server, known.timeline, known.position);
    }

    /** See {@link Position#lostCommit}. */
    static String lostBy(PostgresIdentity.Answers server, long timeline, long position) throws SQLException {
        long now = PostgresTimelines.askTimeline(server);
        if (now == PostgresTimelines.UNKNOWN || now == timeline) {
            return "";
        }
        String replayed = replayedBy(server);
        return replayed == null || parse(replayed) >= position
                ? ""
                : "the server was promoted with its write-ahead log only up to " + replayed
                        + String.format(Locale.ROOT, ", but a branch was committed after %X/%X", position >>> 32, (int)
                                position)
                        + " on timeline " + timeline
                        + ": that branch is missing, as is everything committed between the two positions";
    }

    /**
     * Whether the server has taken over directly from that of the newest commit, with its log up to that branch. It then
     * knows the transaction ids of this process's commits, and so has not used them again.
     */
    boolean wasReachedBy(PostgresIdentity.Answers server) throws SQLException {
        Place known = newest.get();
        return known != null && wasReachedBy(server, known);
    }

    /** Like {@link #wasReachedBy(PostgresIdentity.Answers)}, for any branch. */
    static boolean wasReachedBy(PostgresIdentity.Answers server, long timeline, String position) throws SQLException {
        return wasReachedBy(server, new Place(timeline, parse(position)));
    }

    private static boolean wasReachedBy(PostgresIdentity.Answers server, Place place) throws SQLException {
        if (PostgresTimelines.askTimeline(server) != place.timeline + 1) {
            return false;
        }
        String replayed = replayedBy(server);
        return replayed != null && parse(replayed) >= place.position && hasStreamedSinceStart(server);
    }

    /**
     * Whether the server's replay was that of a standby. A promoted server that crashes replays its own log as well,
     * and then reports a position beyond the one that it received.
     */
    private static boolean hasStreamedSinceStart(PostgresIdentity.Answers server) throws SQLException {
        return "t".equals(server.to("select " + PostgresFunctions.mayCall("pg_last_wal_receive_lsn()")))
                && PostgresFunctions.ifAvailable(server, "select pg_catalog.pg_last_wal_receive_lsn()::text") != null;
    }

    /** Returns null if the server has replayed nothing since its start, or this role may not ask. */
    private static @Nullable String replayedBy(PostgresIdentity.Answers server) throws SQLException {
        return "t".equals(server.to("select " + ALLOWED))
                ? PostgresFunctions.ifAvailable(server, "select pg_catalog.pg_last_wal_replay_lsn()::text")
                : null;
    }

    /** Called when an incident has made the loss known, so that it is not reported again once that is closed. */
    void forget() {
        newest.set(null);
    }

    private static long parse(String position) {
        int slash = position.indexOf('/');
        return Long.parseLong(position, 0, slash, 16) << 32
                | Long.parseLong(position, slash + 1, position.length(), 16);
    }
}
