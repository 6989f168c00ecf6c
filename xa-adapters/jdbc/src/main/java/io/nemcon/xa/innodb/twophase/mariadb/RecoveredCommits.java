package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.spi.Trials;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes and commits branches that were committed in one phase, and are prepared after a crash of the server. Not
 * thread-safe.
 *
 * <p>With a binary log, the server carries out XA COMMIT ONE PHASE in three steps: it prepares the branch in InnoDB,
 * writes it to the binary log as an ordinary transaction, and commits it in InnoDB without forcing that to disk. After
 * a crash it completes its own transactions from the binary log, but leaves one with an XA id prepared, even if it had
 * acknowledged the commit. Such a branch must be committed.
 *
 * <p>That late XA COMMIT is a problem of its own. In the binary log it would stop every replica, which knows no
 * prepared branch of that id. And if the crash came before the second step, replicas never receive the branch. So on
 * such a server a branch that writes is not sent in one phase at all, see CommitKind.PREPARE_AND_COMMIT. This class is
 * for those that applications of release 00b69b7 sent, and for a SELECT that wrote through a view.
 */
final class RecoveredCommits {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveredCommits.class);

    /** The error is handled in SQL, because the driver logs those that reach it. */
    private static final String TRY_TO_STOP_LOGGING = "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR "
            + InnoDbErrors.PRIVILEGE_MISSING + " BEGIN END; SET sql_log_bin = 0; SELECT @@sql_log_bin + 0; END";

    /** The start of the server whose prepared branches were listed last; null before the first list. */
    private @Nullable Long serverStarted;

    /** The first list since that start. The crash before it has left no other branches. */
    private Set<BranchId> firstListed = Set.of();

    /** Whether the agent lists prepared branches in each scan, and has checked that it reads the right witness table. */
    private final boolean inTwoPhaseMode;

    RecoveredCommits(boolean inTwoPhaseMode) {
        this.inTwoPhaseMode = inTwoPhaseMode;
    }

    /** Called with each list of prepared branches. */
    void listed(InnoDbInspection server, List<BranchId> prepared) {
        if (serverStarted == null || serverStarted != server.serverStarted()) {
            serverStarted = server.serverStarted();
            firstListed = Set.copyOf(prepared);
        }
    }

    /**
     * Explains why a prepared branch without a row in its witness table can't be taken for a one-phase commit; empty if
     * it is one. Every branch that votes has a row, but an agent with a wrong schema would look for it in the wrong
     * table, so all witness tables that this user can see are read.
     */
    String doubtAbout(InnoDbInspection server, BranchId branch) throws SQLException {
        if (Trials.isTrial(branch)) {
            return "it is a test branch of Nemcon's own database checks";
        }
        if (!inTwoPhaseMode) {
            return "only an agent with mode=two-phase can tell whether it is a one-phase commit that a server crash"
                    + " interrupted";
        }
        if (!firstListed.contains(branch)) {
            return "it was prepared after the server started, so it can't be a one-phase commit that a server crash"
                    + " interrupted";
        }
        if (!"1".equals(server.text("SELECT @@log_bin + 0"))) {
            return "the server has no binary log, so the branch can't be a one-phase commit that a server crash"
                    + " interrupted";
        }
        for (String schema : server.texts(WitnessTable.SCHEMAS)) {
            WitnessTable other = new WitnessTable(schema);
            try {
                if (!server.uncommittedRows(other, List.of(branch)).isEmpty()) {
                    return "its row is in " + other.name() + "; set this agent's witnessSchema to that schema";
                }
            } catch (SQLException e) {
                if (!InnoDbErrors.isRefusal(e)) {
                    throw e;
                }
                return "its row may be in " + other.name() + ", which this user cannot read: "
                        + InnoDbErrors.message(e);
            }
        }
        return "";
    }

    /** Commits such a branch, and keeps that out of the binary log if this user may. */
    static void commit(InnoDbInspection server, ResourceName resource, BranchId branch) throws SQLException {
        boolean unlogged = "0".equals(server.text(TRY_TO_STOP_LOGGING));
        try {
            server.commitPrepared(branch);
        } finally {
            if (unlogged) {
                server.execute("SET sql_log_bin = 1");
            }
        }
        LOG.warn(
                "resource {}: committed {}, a one-phase commit that a crash of the server had left prepared. {}If the"
                        + " crash came before it reached the binary log, replicas lack it: compare them with the primary",
                resource,
                branch,
                unlogged
                        ? ""
                        : "Replicas stop at this XA COMMIT with error 1397, because this user lacks BINLOG ADMIN to keep"
                                + " it out of the binary log: run SET GLOBAL sql_slave_skip_counter = 1 and START SLAVE"
                                + " on each. ");
    }
}
