package io.nemcon.xa.undo;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.Decision;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.undo.UndoLog.State;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Ends a branch over other connections than its own, in bounded time, and finds out the outcome after an ambiguous
 * answer. The evidence is the branch's row, which was committed together with the work. Threads: as
 * {@link io.nemcon.client.branch.Branch}.
 */
final class UndoVerifier {

    /** Time to wait for an agent that copies changes; it does so some fifty times a second. */
    private static final Duration FINISHED_WITHIN = Duration.ofSeconds(1);

    private final BranchId branch;
    private final AdapterSettings settings;
    private final UndoSession session;
    private final UndoLog log;
    private final Settler settler;
    private final CheckedUndo undo;
    private boolean ownTried;
    private boolean ownSpoiled;

    /** An undo has stopped until a person has done something. */
    private boolean needsPerson;

    UndoVerifier(BranchId branch, AdapterSettings settings, UndoSession session, UndoLog log, Settler settler) {
        this.branch = branch;
        this.settings = settings;
        this.session = session;
        this.log = log;
        this.settler = settler;
        this.undo = new CheckedUndo(log);
    }

    /** One attempt; returns null if another one is needed. */
    private interface Try<T> {
        @Nullable
        T make() throws SQLException;
    }

    /** One attempt to undo. */
    private interface Undoing {
        State make() throws SQLException;
    }

    /** Makes the result when the time is over or a retry is useless; gets the last error in words. */
    private interface Verdict<T> {
        T on(String trouble);
    }

    BranchEnd commit() {
        return retried(
                () -> endOf(branch, settler.commit(branch)),
                trouble -> BranchEnd.unsettled("commit of " + branch + " was not acknowledged: " + trouble));
    }

    /** Null if the branch is not over yet. */
    static @Nullable BranchEnd endOf(BranchId branch, Settler.Settled settled) {
        return switch (settled.state()) {
            case COMMITTED -> settled.left() && !Trials.isTrial(branch) ? BranchEnd.unsettled("") : BranchEnd.COMMITTED;
            case VOTED -> null;
            case UNDOING, UNDONE ->
                new BranchEnd(Ended.ROLLED_BACK, branch + " was decided COMMIT, but somebody had it undone");
            case ABSENT -> BranchEnd.unsettled(branch + " has voted, and the database has no row of it any more");
        };
    }

    /**
     * Waits until the agent has copied the branch's changes. If it takes too long, the agent reports to the group
     * later.
     */
    BranchEnd awaitFinished(BranchEnd left) {
        try {
            LeftReports reports = new LeftReports(settings.url());
            boolean finished = settler.undos().ask(other -> reports.awaitFinished(other, branch, FINISHED_WITHIN));
            return finished ? BranchEnd.COMMITTED : left;
        } catch (SQLException e) {
            return left;
        }
    }

    /** Undoes a branch that has voted: over its own connection if that can be used, else over others. */
    BranchEnd undoVoted() {
        return end(() -> {
            Connection own = ownTried ? null : session.idle();
            return own == null ? onOther(false) : onOwn(own);
        });
    }

    /** Undoes over the branch's own connection; tried only once. */
    private State onOwn(Connection own) throws SQLException {
        ownTried = true;
        try {
            return DriverCalls.answer(() -> undo.undo(own, branch));
        } catch (SQLException e) {
            ownSpoiled = !log.refused(e) && !CheckedUndo.needsPerson(e);
            throw e;
        }
    }

    /** Whether an undo without an answer has left the branch's own connection in an unknown state. */
    boolean isOwnSpoiled() {
        return ownSpoiled;
    }

    /** Undoes a branch that may have voted, or may yet: ends its session first, so that it can't vote later. */
    BranchEnd undoUnknown() {
        return end(() -> onOther(true));
    }

    /**
     * Tries an undo until the time is over. If it needs a person, says so once, and then leaves the branch to the
     * agent.
     */
    private BranchEnd end(Undoing attempt) {
        if (needsPerson) {
            return BranchEnd.unsettled("");
        }
        return retried(
                () -> endOf(attempt.make()), trouble -> BranchEnd.unsettled(branch + " is not undone yet: " + trouble));
    }

    /** Null if the branch is not over yet. */
    private @Nullable BranchEnd endOf(State state) {
        return switch (state) {
            case UNDONE -> BranchEnd.ROLLED_BACK;
            case COMMITTED ->
                new BranchEnd(Ended.COMMITTED, branch + " was to be undone, but somebody had committed it before");
            case ABSENT, VOTED, UNDOING -> null;
        };
    }

    /**
     * Finds out the outcome of a one-phase commit whose answer was lost. If it has not arrived yet, it will be refused.
     */
    OnePhaseEnd onePhase() {
        return retried(
                () -> switch (onOther(true)) {
                    case COMMITTED -> OnePhaseEnd.COMMITTED;
                    case UNDONE -> OnePhaseEnd.rolledBack("the commit did not arrive");
                    case ABSENT, VOTED, UNDOING -> null;
                },
                trouble -> OnePhaseEnd.unknown("the commit of " + branch + " was not answered: " + trouble));
    }

    /** Finds out the outcome of a deciding commit whose answer was lost. Ends the branch's session first. */
    OnePhaseEnd decision(Decision decision) {
        return retried(
                () -> settler.undos().ask(other -> {
                    session.end(other);
                    return decision.lookUp(other, settings.verifyTimeout());
                }),
                trouble -> OnePhaseEnd.unknown("the commit of " + branch + " was not answered: " + trouble));
    }

    /** @param endsSession whether to end the branch's own session first, because it may still be at work */
    private State onOther(boolean endsSession) throws SQLException {
        return settler.undos().ask(other -> {
            if (endsSession) {
                session.end(other);
            }
            return undo.undo(other, branch);
        });
    }

    private <T> T retried(Try<T> attempt, Verdict<T> verdict) {
        Deadline deadline = new Deadline(settings.verifyTimeout());
        String trouble;
        do {
            try {
                T result = attempt.make();
                if (result != null) {
                    return result;
                }
                trouble = "still busy";
            } catch (SQLException e) {
                trouble = log.words(e);
                if (CheckedUndo.needsPerson(e)) {
                    needsPerson = true;
                    return verdict.on(trouble);
                }
            }
        } while (deadline.pause());
        return verdict.on(trouble + ", after " + settings.verifyTimeout().toMillis() + " ms");
    }
}
