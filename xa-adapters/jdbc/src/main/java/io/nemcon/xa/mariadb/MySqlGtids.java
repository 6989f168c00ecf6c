package io.nemcon.xa.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitEvidence;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a lost commit by MySQL's global transaction identifiers. The timeline stands for the UUID of the server
 * that committed, and the position is the number of its newest transaction right after the commit. Thread-safe.
 */
final class MySqlGtids implements CommitEvidence {

    private static final String QUERY = "SELECT CONCAT(@@server_uuid, ' ', @@GLOBAL.gtid_executed)";

    /** A source's UUID and its intervals without a tag, which come first. */
    private static final Pattern SOURCE = Pattern.compile("([0-9a-f-]{36})((?::[0-9-]+)+)");

    private volatile boolean enabled;

    /** The server's own timeline, and the highest number that it has executed of each timeline. */
    record Executed(long own, Map<Long, Long> highest) {

        /** @param text the server's UUID, a space, and its GTID set */
        static Executed parse(String text) {
            int space = text.indexOf(' ');
            Map<Long, Long> highest = new HashMap<>();
            Matcher source = SOURCE.matcher(text.substring(space));
            while (source.find()) {
                String intervals = source.group(2);
                int last = Math.max(intervals.lastIndexOf(':'), intervals.lastIndexOf('-'));
                highest.put(timelineOf(source.group(1)), Long.valueOf(intervals.substring(last + 1)));
            }
            return new Executed(timelineOf(text.substring(0, space)), highest);
        }
    }

    /** The result is negative, unlike the timelines of commit markers. */
    private static long timelineOf(String uuid) {
        UUID parsed = UUID.fromString(uuid);
        return (31 * parsed.getMostSignificantBits() + parsed.getLeastSignificantBits()) | Long.MIN_VALUE;
    }

    @Override
    public Optional<String> limitation(Connection connection) throws SQLException {
        enabled = "1".equals(Queries.text(connection, "SELECT @@log_bin AND @@GLOBAL.gtid_mode LIKE 'ON%'"));
        return enabled
                ? Optional.empty()
                : Optional.of("Commits that a failover or a restore loses are not noticed in this mode, because the"
                        + " server assigns no GTIDs; turn on gtid_mode and the binary log.");
    }

    @Override
    public @Nullable Commit read(Connection connection, BranchId branch, Witness witness) throws SQLException {
        if (!enabled) {
            return null;
        }
        Executed executed = executed(connection);
        Long position = executed.highest().get(executed.own());
        return position == null ? null : new Commit(executed.own(), position, branch);
    }

    @Override
    public Optional<String> loss(Connection connection, Commit commit) throws SQLException {
        if (!enabled || commit.timeline() > 0) {
            return Optional.empty();
        }
        long reached = executed(connection).highest().getOrDefault(commit.timeline(), 0L);
        return reached < commit.position()
                ? Optional.of("a branch was committed when its server had reached GTID number " + commit.position()
                        + ", but this server has that server's transactions only up to number "
                        + reached + ": the later ones are missing")
                : Optional.empty();
    }

    private static Executed executed(Connection connection) throws SQLException {
        return Executed.parse(String.valueOf(Queries.text(connection, QUERY)));
    }
}
