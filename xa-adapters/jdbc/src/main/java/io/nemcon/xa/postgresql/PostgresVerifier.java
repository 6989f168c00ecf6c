package io.nemcon.xa.postgresql;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.Decision;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what an unanswered command did to one branch, over new connections and within a time limit, and puts it
 * right. The order is always: prepared list first, then witness. Thread-safe.
 */
final class PostgresVerifier {

    private final AdapterSettings settings;
    private final long timeline;
    private final boolean timelinesTaken;

    /**
     * @param timeline of the server that the branch works on
     * @param timelinesTaken whether the group's ledger takes witnesses with one
     */
    PostgresVerifier(AdapterSettings settings, long timeline, boolean timelinesTaken) {
        this.settings = settings;
        this.timeline = timeline;
        this.timelinesTaken = timelinesTaken;
    }

    /** The witness, for the group, of a branch that was prepared with this transaction id. */
    Witness witness(String xid) {
        return new Witness(timelinesTaken ? dated(xid) : xid);
    }

    /** The id with its timeline, since it proves something only there. */
    private String dated(String xid) {
        return timeline == PostgresTimelines.UNKNOWN || xid.indexOf('/') >= 0 ? xid : xid + "/" + timeline;
    }

    /** One look at the database; returns null if it has to be repeated. */
    private interface Look<T> {
        @Nullable
        T take() throws SQLException;
    }

    /** Prepares the looks over one connection. Another connection follows if that one fails. */
    private interface Question<T> {
        Look<T> over(PostgresInspection inspection) throws SQLException;
    }

    /** The result when the time is over, given the last error as text. */
    private interface Verdict<T> {
        T on(String trouble);
    }

    /**
     * Makes sure that an undecided branch is rolled back: ends its backend, so that no late PREPARE can arrive, then
     * rolls back what is prepared.
     */
    BranchEnd undo(String gid, Backend backend) {
        return look(
                inspection -> () -> {
                    if (!inspection.end(backend)) {
                        return null;
                    }
                    if (!inspection.isPrepared(gid)) {
                        return BranchEnd.ROLLED_BACK;
                    }
                    finish(() -> inspection.rollbackPrepared(gid));
                    return null;
                },
                trouble -> BranchEnd.unsettled("could not be verified as rolled back: backend " + backend.pid() + ", "
                        + gid + ": " + trouble));
    }

    /** Commits a prepared branch, or finds out how it ended: somebody else may have ended it against the decision. */
    BranchEnd commit(String gid, Witness witness) {
        return look(
                inspection -> () -> {
                    if (inspection.isPrepared(gid)) {
                        return finish(() -> inspection.commitPrepared(gid)) ? BranchEnd.COMMITTED : null;
                    }
                    return switch (inspection.status(dated(witness.evidence()))) {
                        case COMMITTED -> BranchEnd.COMMITTED;
                        case IN_PROGRESS -> null;
                        case ROLLED_BACK ->
                            new BranchEnd(
                                    Ended.ROLLED_BACK,
                                    gid + " was decided COMMIT, but somebody rolled it back: transaction "
                                            + witness.evidence() + " is aborted");
                        case UNKNOWN ->
                            BranchEnd.unsettled(gid + " is not prepared any more, and the server does not"
                                    + " know what became of transaction " + witness.evidence());
                    };
                },
                trouble -> BranchEnd.unsettled("commit of " + gid + " could not be verified: " + trouble));
    }

    /** Rolls back a prepared branch, or finds out how it ended, as {@link #commit} does. */
    BranchEnd rollback(String gid, Witness witness) {
        return look(
                inspection -> () -> {
                    if (inspection.isPrepared(gid)) {
                        return finish(() -> inspection.rollbackPrepared(gid)) ? BranchEnd.ROLLED_BACK : null;
                    }
                    return switch (inspection.status(dated(witness.evidence()))) {
                        case ROLLED_BACK -> BranchEnd.ROLLED_BACK;
                        case IN_PROGRESS -> null;
                        case COMMITTED ->
                            new BranchEnd(
                                    Ended.COMMITTED,
                                    gid + " was decided ABORT, but somebody committed it: transaction "
                                            + witness.evidence() + " is committed");
                        case UNKNOWN ->
                            BranchEnd.unsettled(gid + " is not prepared any more, and the server does not"
                                    + " know what became of transaction " + witness.evidence());
                    };
                },
                trouble -> BranchEnd.unsettled("rollback of " + gid + " could not be verified: " + trouble));
    }

    /**
     * Finds out how a one-phase commit ended that was not answered: ends the backend, then looks up the transaction.
     *
     * @param xid the transaction's id, if the server told it before COMMIT was sent
     */
    OnePhaseEnd onePhase(Backend backend, @Nullable String xid) {
        return look(
                inspection -> new LostCommit(inspection, backend, xid == null ? null : dated(xid))::settle,
                trouble -> OnePhaseEnd.unknown("COMMIT on backend " + backend.pid() + " was not answered: " + trouble));
    }

    /**
     * Finds out whether a commit that decides its transaction was carried out: ends the backend, then reads the table
     * of decisions, or writes a row there that rules the commit out.
     */
    OnePhaseEnd decided(Backend backend, Decision decision) {
        return look(
                inspection -> () -> inspection.end(backend)
                        ? decision.lookUp(inspection.connection(), settings.verifyTimeout())
                        : null,
                trouble -> OnePhaseEnd.unknown(
                        "the deciding COMMIT on backend " + backend.pid() + " was not answered: " + trouble));
    }

    private <T> T look(Question<T> question, Verdict<T> tooLate) {
        Deadline deadline = new Deadline(settings.verifyTimeout());
        String trouble;
        boolean standbyAway = false;
        do {
            try (PostgresInspection inspection = PostgresInspection.open(settings, deadline.millisLeft())) {
                standbyAway = "t".equals(inspection.text(SynchronousCommit.STANDBY_AWAY));
                Look<T> look = question.over(inspection);
                do {
                    inspection.limitAnswers(deadline.millisLeft());
                    T result = look.take();
                    inspection.requireSameServer();
                    if (result != null) {
                        return result;
                    }
                } while (deadline.pause());
                trouble = "still busy";
            } catch (SQLException e) {
                trouble = PostgresErrors.words(e);
            }
        } while (deadline.pause());
        return tooLate.on(trouble + ", after " + settings.verifyTimeout().toMillis() + " ms"
                + (standbyAway ? "; the server waits for its synchronous standby, which is not connected" : ""));
    }

    /** A command that ends a prepared branch. */
    private interface Finish {
        void run() throws SQLException;
    }

    /** Returns false if the branch is busy or gone, so that it has to be looked at again. */
    private static boolean finish(Finish command) throws SQLException {
        try {
            command.run();
            return true;
        } catch (SQLException e) {
            if (PostgresErrors.is(e, PostgresErrors.NOT_IN_PREREQUISITE_STATE)
                    || PostgresErrors.is(e, PostgresErrors.UNDEFINED_OBJECT)) {
                return false;
            }
            throw e;
        }
    }
}
