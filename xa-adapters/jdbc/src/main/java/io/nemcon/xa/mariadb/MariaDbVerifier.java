package io.nemcon.xa.mariadb;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what an unanswered command did, over new connections and within a time limit, and puts it right. The order
 * is always: prepared list first, then witness. Thread-safe.
 */
final class MariaDbVerifier {

    private final AdapterSettings settings;
    private final WitnessTable table;
    private final Departures departures = new Departures();

    MariaDbVerifier(AdapterSettings settings, WitnessTable table) {
        this.settings = settings;
        this.table = table;
    }

    /** One look at the database; returns null if it has to be repeated. */
    private interface Look<T> {
        @Nullable
        T take(MariaDbInspection inspection) throws SQLException;
    }

    /** The result when the time is over, given the last error as text. */
    private interface Verdict<T> {
        T on(String trouble);
    }

    /** A command that ends a prepared branch. */
    private interface Finish {
        void run() throws SQLException;
    }

    /**
     * Makes sure that an undecided branch is rolled back: ends its connection, so that no late XA PREPARE can arrive,
     * then rolls back what is prepared.
     */
    BranchEnd undo(BranchId branch, Owner owner) {
        return look(
                inspection -> {
                    if (!inspection.end(owner, departures)) {
                        return null;
                    }
                    if (inspection.isPrepared(branch)) {
                        finish(() -> inspection.rollbackPrepared(branch));
                        return null;
                    }
                    return withoutRow(inspection.ask(table, branch, Witness.NONE), branch);
                },
                trouble -> BranchEnd.unsettled("could not be verified as rolled back: connection "
                        + owner.connectionId() + ", " + branch + ": " + trouble));
    }

    /** Commits a prepared branch, or finds out how it ended: somebody else may have ended it against the decision. */
    BranchEnd commit(BranchId branch, Owner owner, Witness witness) {
        return look(
                inspection -> {
                    if (!inspection.end(owner, departures)) {
                        return null;
                    }
                    if (inspection.isPrepared(branch)) {
                        finish(() -> inspection.commitPrepared(branch));
                        return null; // its answer is not the proof: the row is
                    }
                    return switch (inspection.ask(table, branch, witness)) {
                        case COMMITTED -> BranchEnd.COMMITTED;
                        case ROLLED_BACK ->
                            new BranchEnd(
                                    Ended.ROLLED_BACK,
                                    branch + " was decided COMMIT, but somebody rolled it back: it is not prepared any"
                                            + " more, and has no row in " + table.name());
                        case IN_PROGRESS -> null;
                        case UNKNOWN ->
                            BranchEnd.unsettled(branch + " is not prepared any more, and its row in " + table.name()
                                    + " may have been removed since");
                    };
                },
                trouble -> BranchEnd.unsettled("commit of " + branch + " could not be verified: " + trouble));
    }

    /** Rolls back a prepared branch, or finds out how it ended, as {@link #commit} does. */
    BranchEnd rollback(BranchId branch, Owner owner) {
        return look(
                inspection -> {
                    if (!inspection.end(owner, departures)) {
                        return null;
                    }
                    if (inspection.isPrepared(branch)) {
                        finish(() -> inspection.rollbackPrepared(branch));
                        return null;
                    }
                    return withoutRow(inspection.ask(table, branch, Witness.NONE), branch);
                },
                trouble -> BranchEnd.unsettled("rollback of " + branch + " could not be verified: " + trouble));
    }

    /**
     * How a branch ended that nobody decided to commit. The row of such a branch is never removed, so none means that
     * it was rolled back.
     */
    private @Nullable BranchEnd withoutRow(Testimony row, BranchId branch) {
        return switch (row) {
            case COMMITTED ->
                new BranchEnd(
                        Ended.COMMITTED,
                        branch + " was not decided COMMIT, but somebody committed it: its row is in " + table.name());
            case IN_PROGRESS -> null;
            case ROLLED_BACK, UNKNOWN -> BranchEnd.ROLLED_BACK;
        };
    }

    /**
     * Finds out how a one-phase commit ended that was not answered: ends the connection, commits the branch if it is
     * prepared, then looks for the row.
     *
     * @param witnessed whether the commit was to leave a row
     * @param sentNanos when the commit was sent: rows are removed in the end
     */
    OnePhaseEnd onePhase(BranchId branch, Owner owner, CommitKind kind, boolean witnessed, long sentNanos) {
        String unanswered = "the commit on connection " + owner.connectionId() + " was not answered";
        return look(
                inspection -> {
                    if (!inspection.end(owner, departures)) {
                        return null;
                    }
                    if (inspection.isPrepared(branch)) {
                        return commitPrepared(inspection, branch, kind, witnessed);
                    }
                    if (!witnessed) {
                        return OnePhaseEnd.unknown(
                                unanswered + ", and it left no witness; onePhaseWitness(true) makes it"
                                        + " leave one, at the price of a row in " + table.name());
                    }
                    return switch (inspection.ask(table, branch, Witness.NONE)) {
                        case COMMITTED -> OnePhaseEnd.COMMITTED;
                        case IN_PROGRESS -> null;
                        case ROLLED_BACK, UNKNOWN -> withoutRow(inspection, unanswered, sentNanos);
                    };
                },
                trouble -> OnePhaseEnd.unknown(unanswered + ": " + trouble));
    }

    /** Returns null unless the answer to the command is the only proof that there will be. */
    private @Nullable OnePhaseEnd commitPrepared(
            MariaDbInspection inspection, BranchId branch, CommitKind kind, boolean witnessed) throws SQLException {
        boolean acknowledged = finish(() -> {
            if (kind == CommitKind.ONE_PHASE) {
                RecoveredCommits.commit(inspection, settings.name(), branch);
            } else {
                inspection.commitPrepared(branch);
            }
        });
        return acknowledged && !witnessed && !inspection.isPrepared(branch) ? OnePhaseEnd.COMMITTED : null;
    }

    private OnePhaseEnd withoutRow(MariaDbInspection inspection, String unanswered, long sentNanos)
            throws SQLException {
        long sentAgoNanos = System.nanoTime() - sentNanos;
        boolean mayBeRemoved = sentAgoNanos >= TimeUnit.MILLISECONDS.toNanos(OldWitnesses.AGE_MIN_MS / 2)
                || !inspection.wasThereAgo(table, TimeUnit.NANOSECONDS.toMicros(sentAgoNanos));
        return mayBeRemoved
                ? OnePhaseEnd.unknown(unanswered + ", and by now its row may have been removed")
                : OnePhaseEnd.rolledBack("the connection was lost, and the branch left no row in " + table.name());
    }

    /** Cancels the statement that a branch's connection runs. */
    void cancel(Owner owner) throws SQLException {
        try (MariaDbInspection inspection =
                MariaDbInspection.open(settings, settings.verifyTimeout().toMillis())) {
            inspection.cancel(owner);
        }
    }

    private <T> T look(Look<T> look, Verdict<T> tooLate) {
        Deadline deadline = new Deadline(settings.verifyTimeout());
        String trouble;
        do {
            try (MariaDbInspection inspection = MariaDbInspection.open(settings, deadline.millisLeft())) {
                do {
                    inspection.limitAnswers(deadline.millisLeft());
                    T result = look.take(inspection);
                    if (result != null) {
                        return result;
                    }
                } while (deadline.pause());
                trouble = "still busy";
            } catch (SQLException e) {
                trouble = MariaDbErrors.words(e);
            }
        } while (deadline.pause());
        return tooLate.on(trouble + ", after " + settings.verifyTimeout().toMillis() + " ms");
    }

    /**
     * Runs a command that ends a prepared branch. The next look shows whether it worked, also if the branch was gone
     * already. Returns whether the server acknowledged it.
     */
    private static boolean finish(Finish command) throws SQLException {
        try {
            command.run();
            return true;
        } catch (SQLException e) {
            if (!MariaDbErrors.is(e, MariaDbErrors.UNKNOWN_XID)) {
                throw e;
            }
            return false;
        }
    }
}
