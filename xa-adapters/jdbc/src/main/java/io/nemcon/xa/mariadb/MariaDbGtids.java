package io.nemcon.xa.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitEvidence;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a lost commit by MariaDB's global transaction identifiers. The timeline consists of the replication domain
 * and the id of the server that committed, and the position is the sequence number. Thread-safe.
 */
final class MariaDbGtids implements CommitEvidence {

    private static final Pattern GTID = Pattern.compile("([0-9]{1,10})-([0-9]{1,10})-([0-9]{1,18})");

    private volatile boolean enabled;

    @Override
    public Optional<String> limitation(Connection connection) throws SQLException {
        enabled = "1".equals(Queries.text(connection, "SELECT @@log_bin + 0"));
        return enabled
                ? Optional.empty()
                : Optional.of("Commits that a restore loses are not noticed in this mode, because the server assigns no"
                        + " GTIDs; turn on the binary log.");
    }

    @Override
    public @Nullable Commit read(Connection connection, BranchId branch, Witness witness) throws SQLException {
        List<Commit> last = enabled ? gtids(connection, "@@last_gtid") : List.of();
        return last.isEmpty() ? null : last.get(0);
    }

    /**
     * The binary log's state has the newest GTID of each server, which the later work of a promoted replica does not
     * change. A replica that logs no replicated work has only its position in each domain.
     */
    @Override
    public Optional<String> loss(Connection connection, Commit commit) throws SQLException {
        if (!enabled || commit.timeline() > 0) {
            return Optional.empty();
        }
        LongStream logged = gtids(connection, "@@GLOBAL.gtid_binlog_state").stream()
                .filter(gtid -> gtid.timeline() == commit.timeline())
                .mapToLong(Commit::position);
        LongStream replicated = gtids(connection, "@@GLOBAL.gtid_slave_pos").stream()
                .filter(gtid -> domainOf(gtid) == domainOf(commit))
                .mapToLong(Commit::position);
        long reached = LongStream.concat(logged, replicated).max().orElse(0);
        return reached < commit.position()
                ? Optional.of("a branch was committed with GTID sequence number " + commit.position()
                        + ", but this server has that server's transactions only up to number " + reached
                        + ": the later ones are missing")
                : Optional.empty();
    }

    private static int domainOf(Commit gtid) {
        return (int) (gtid.timeline() >>> Integer.SIZE);
    }

    /** The timelines are negative, unlike those of commit markers. */
    private static List<Commit> gtids(Connection connection, String variable) throws SQLException {
        return GTID.matcher(String.valueOf(Queries.text(connection, "SELECT " + variable)))
                .results()
                .map(gtid -> new Commit(
                        Long.MIN_VALUE
                                | (Long.parseLong(gtid.group(1)) << Integer.SIZE)
                                | Long.parseLong(gtid.group(2)),
                        Long.parseLong(gtid.group(3)),
                        null))
                .toList();
    }
}
