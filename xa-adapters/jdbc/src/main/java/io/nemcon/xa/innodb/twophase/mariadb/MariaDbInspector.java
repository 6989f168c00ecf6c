package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Doubt;
import io.nemcon.xa.engine.Inspection;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks MariaDB about one branch over new connections. Others can end a branch only once its own connection is gone, and
 * the answer to their command is no proof: the branch's row in the witness table is. Used by one thread at a time.
 */
record MariaDbInspector(
        AdapterSettings settings,
        WitnessTable table,
        Departures departures,
        BranchId branch,
        Owner owner,
        Supplier<OnePhaseCommit> onePhase)
        implements Inspector {

    /**
     * A commit that was sent without waiting for a decision.
     *
     * @param witnessed whether it was to leave a row
     * @param sentNanos when it was sent: rows are removed in the end
     */
    record OnePhaseCommit(CommitKind kind, boolean witnessed, long sentNanos) {}

    @Override
    public Inspection open(Doubt doubt, Witness witness, long timeoutMs) throws SQLException {
        InnoDbInspection server = InnoDbInspection.open(settings, timeoutMs);
        return new Inspection() {
            @Override
            public void limitAnswers(long leftMs) throws SQLException {
                server.limitAnswers(leftMs);
            }

            @Override
            public boolean endOwner() throws SQLException {
                return server.end(owner, departures);
            }

            @Override
            public boolean isPrepared() throws SQLException {
                return server.isPrepared(branch);
            }

            @Override
            public BranchStatus finish(Decision decision) throws SQLException {
                return MariaDbInspector.this.finish(server, doubt);
            }

            @Override
            public BranchStatus outcome() throws SQLException {
                return switch (doubt) {
                    case COMMIT_PREPARED -> afterCommit(server, witness);
                    case VOTE, ROLLBACK_PREPARED -> afterRollback(server);
                    case ONE_PHASE_COMMIT, DECISION -> afterOnePhaseCommit(server);
                };
            }

            @Override
            public void close() throws SQLException {
                server.close();
            }
        };
    }

    /** The answer counts only for a one-phase commit without a row, where there will be no other proof. */
    private BranchStatus finish(InnoDbInspection server, Doubt doubt) throws SQLException {
        OnePhaseCommit commit = doubt == Doubt.ONE_PHASE_COMMIT ? onePhase.get() : null;
        try {
            if (commit != null && commit.kind() == CommitKind.ONE_PHASE) {
                RecoveredCommits.commit(server, settings.name(), branch);
            } else if (doubt.decision() == Decision.COMMIT) {
                server.commitPrepared(branch);
            } else {
                server.rollbackPrepared(branch);
            }
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.UNKNOWN_XID)) {
                return BranchStatus.PENDING;
            }
            throw e;
        }
        return commit != null && !commit.witnessed() && !server.isPrepared(branch)
                ? BranchStatus.COMMITTED
                : BranchStatus.PENDING;
    }

    private BranchStatus afterCommit(InnoDbInspection server, Witness witness) throws SQLException {
        return BranchStatus.of(
                server.ask(table, branch, witness),
                "",
                "the branch is no longer prepared, and has no commit marker in " + table.name(),
                branch + " is no longer prepared, and its commit marker in " + table.name() + " may already have been"
                        + " purged");
    }

    /** The row of a branch that nobody decided to commit is never removed, so none means that it was rolled back. */
    private BranchStatus afterRollback(InnoDbInspection server) throws SQLException {
        return switch (server.ask(table, branch, Witness.NONE)) {
            case COMMITTED -> BranchStatus.committed("the branch has a commit marker in " + table.name());
            case IN_PROGRESS -> BranchStatus.PENDING;
            case ROLLED_BACK, UNKNOWN -> BranchStatus.ROLLED_BACK;
        };
    }

    private BranchStatus afterOnePhaseCommit(InnoDbInspection server) throws SQLException {
        OnePhaseCommit commit = onePhase.get();
        String unanswered = "the commit on connection " + owner.connectionId() + " was not answered";
        if (!commit.witnessed()) {
            return BranchStatus.unknown(unanswered
                    + ", and there is no commit marker to show its outcome; with onePhaseWitness(true) (one-phase-witness in Spring Boot),"
                    + " one-phase commits write one, at the cost of an extra row in " + table.name());
        }
        Testimony row = server.ask(table, branch, Witness.NONE);
        if (row == Testimony.COMMITTED || row == Testimony.IN_PROGRESS) {
            return row == Testimony.COMMITTED ? BranchStatus.COMMITTED : BranchStatus.PENDING;
        }
        long sentAgoNanos = System.nanoTime() - commit.sentNanos();
        boolean mayBeRemoved = sentAgoNanos >= TimeUnit.MILLISECONDS.toNanos(OldWitnesses.AGE_MIN_MS / 2)
                || !server.wasThereAgo(table, TimeUnit.NANOSECONDS.toMicros(sentAgoNanos));
        return mayBeRemoved
                ? BranchStatus.unknown(unanswered + ", and its commit marker may already have been purged")
                : BranchStatus.rolledBack(
                        "the connection was lost, and the branch wrote no commit marker to " + table.name());
    }
}
