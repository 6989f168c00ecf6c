package io.nemcon.xa.doctor;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.spi.WorkBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of the commit protocol on a real database, with the same code that will run them later. Used once, by
 * one thread.
 */
final class Trial {

    static final String LEFTOVERS = "earlier trials";
    static final String PREPARE = "prepare";
    static final String OWN_SESSION_KILLED = "own session killed";
    static final String RESOLVE = "resolve from another session";
    static final String COMMIT = "commit";
    static final String WITNESS = "witness";
    static final String FAILED_BRANCH = "failed branch";
    static final String READ_ONLY_BRANCH = "read-only branch";

    /** Age from which a branch of an examination counts as left behind: no examination takes that long. */
    private static final long LEFT_BEHIND_MS = 60_000;

    private final Examinee probe;
    private final AdaptedDatabase database;
    private final ConnectionPool pool;
    private final TimeLeft timeLeft;
    private final TrialBranches ids;
    private final List<Finding> found = new ArrayList<>();

    Trial(AdapterSettings settings, Examinee probe, AdaptedDatabase database, ConnectionPool pool, TimeLeft timeLeft) {
        this.probe = probe;
        this.database = database;
        this.pool = pool;
        this.timeLeft = timeLeft;
        this.ids = new TrialBranches(settings.name());
    }

    /** One step of the examination. */
    private interface Check {
        void run(RecoverableResource another) throws SQLException, ResourceUnreachableException;
    }

    List<Finding> run() {
        return run(true);
    }

    /**
     * Runs all checks but the one with a refused statement, which the server would log as an error at each start of an
     * application. Its result is the same with every server of a kind, so nothing is missed.
     */
    List<Finding> runQuietly() {
        return run(false);
    }

    private List<Finding> run(boolean loud) {
        try (RecoverableResource another = database.recoverable()) {
            check(LEFTOVERS, another, this::removeLeftovers);
            check(PREPARE, another, this::prepareAndResolve);
            if (loud) {
                check(FAILED_BRANCH, another, this::failedBranch);
            }
            check(READ_ONLY_BRANCH, another, this::readOnlyBranch);
        }
        return List.copyOf(found);
    }

    private void check(String name, RecoverableResource another, Check check) {
        if (timeLeft.millis() <= 0) {
            found.add(timeLeft.skip(name));
            return;
        }
        try {
            check.run(another);
        } catch (SQLException | ResourceUnreachableException e) {
            found.add(Finding.problem(name, String.valueOf(e.getMessage()), ""));
        }
    }

    private void removeLeftovers(RecoverableResource another) throws SQLException, ResourceUnreachableException {
        int removed = 0;
        for (Listed one : another.prepared()) {
            BranchId branch = one.branch();
            if (branch != null && Trials.isTrial(branch) && ageMs(one, branch) > LEFT_BEHIND_MS) {
                another.rollback(one);
                probe.cleanUp(branch);
                removed++;
            }
        }
        if (removed > 0) {
            found.add(Finding.note(
                    LEFTOVERS,
                    "rolled back " + Plurals.count(removed, "prepared test branch", "prepared test branches")
                            + " that an interrupted check had left behind",
                    ""));
        }
    }

    /** Not every database tells how old a branch is. */
    private static long ageMs(Listed one, BranchId branch) {
        return one.preparedAgoMs() > 0 ? one.preparedAgoMs() : TrialBranches.ageMs(branch);
    }

    private void prepareAndResolve(RecoverableResource another) throws SQLException, ResourceUnreachableException {
        BranchId id = ids.next();
        Connection pooled = pool.borrow();
        WorkBranch branch = begin(id, pooled);
        boolean resolved = false;
        try {
            String session;
            try (Connection handle = branch.newHandle()) {
                probe.write(handle);
                session = probe.session(handle);
            }
            if (!branch.twoPhase()) {
                resolved = commitsAlone(branch);
                return;
            }
            PrepareAnswer answer = branch.prepare();
            if (answer.vote() == Vote.READ_ONLY && !probe.listsBranchesOfTrials()) {
                found.add(skipped(PREPARE, "there is no table yet that the check may write to"));
                resolved = true;
                return;
            }
            if (answer.vote() != Vote.YES) {
                found.add(Finding.problem(
                        PREPARE,
                        "a test branch with writes could not be prepared (vote: " + voteOf(answer) + "): "
                                + answer.why(),
                        ""));
                return;
            }
            found.add(Finding.ok(PREPARE, "a test branch with writes was prepared"));
            resolved = probe.listsBranchesOfTrials()
                    ? endAndResolve(another, id, pooled, session, answer.witness()) && ownerLearns(branch)
                    : resolveByOwner(branch);
        } finally {
            if (!resolved) {
                branch.rollback();
            }
            branch.release();
            probe.cleanUp(id);
        }
    }

    private boolean commitsAlone(WorkBranch branch) {
        OnePhaseEnd end = branch.commitOnePhase();
        found.add(
                end.ended() == Ended.COMMITTED
                        ? Finding.ok(
                                COMMIT,
                                "a test branch with writes was committed in one phase, because"
                                        + " this database can't prepare")
                        : Finding.problem(
                                COMMIT, "the commit of a test branch ended as " + end.ended() + ": " + end.why(), ""));
        return true;
    }

    /** Ends the branch's session, then commits the branch from another one. Returns whether the branch is over. */
    private boolean endAndResolve(
            RecoverableResource another, BranchId id, Connection pooled, String session, Witness witness)
            throws ResourceUnreachableException {
        try {
            pooled.unwrap(Connection.class).close(); // the driver's own, behind the pool's back
            probe.endSession(session);
            found.add(Finding.ok(
                    OWN_SESSION_KILLED,
                    "the check ended its own database session " + session
                            + ", to test recovery of the prepared branch from another session"));
        } catch (SQLException stays) {
            found.add(Finding.problem(
                    OWN_SESSION_KILLED,
                    "the check could not end its own database session " + session + ": " + stays.getMessage(),
                    "allow this user to terminate its own sessions"));
        }
        Listed prepared = find(another, id);
        if (prepared == null) {
            found.add(Finding.problem(
                    RESOLVE,
                    "the database no longer lists the prepared branch after its session has ended: it would"
                            + " be lost in a crash of the application",
                    ""));
            return true;
        }
        String message = another.commit(prepared);
        if (find(another, id) != null) {
            found.add(Finding.problem(
                    RESOLVE, "the prepared branch is still there after a commit from another session: " + message, ""));
            return false;
        }
        found.add(Finding.ok(RESOLVE, "the prepared branch was listed, and committed from another session"));
        believe(another, id, witness);
        return true;
    }

    private void believe(RecoverableResource another, BranchId id, Witness witness)
            throws ResourceUnreachableException {
        if (!another.hasWitness()) {
            return;
        }
        Testimony status = another.ask(id, witness);
        found.add(
                status == Testimony.COMMITTED
                        ? Finding.ok(WITNESS, "the commit marker confirms that the test branch was committed")
                        : Finding.problem(
                                WITNESS, "the test branch was committed, but its commit marker says " + status, ""));
    }

    /** Commits through the owner, which finds nothing prepared any more and has to rely on the witness. */
    private boolean ownerLearns(WorkBranch branch) {
        BranchEnd end = branch.commit();
        if (end.ended() != Ended.COMMITTED) {
            found.add(Finding.problem(
                    OWN_SESSION_KILLED,
                    "another session committed the test branch, but the branch's owner saw the outcome " + end.ended()
                            + ": " + end.why(),
                    ""));
        }
        return true;
    }

    private boolean resolveByOwner(WorkBranch branch) {
        found.add(skipped(
                OWN_SESSION_KILLED,
                "not tested: the check writes no rows, and this database discards a prepared branch without"
                        + " writes when its session ends"));
        BranchEnd end = branch.commit();
        if (end.ended() == Ended.COMMITTED) {
            found.add(Finding.ok(COMMIT, "the prepared branch was committed on its own session"));
            return true;
        }
        found.add(Finding.problem(
                RESOLVE, "the commit of a prepared test branch ended as " + end.ended() + ": " + end.why(), ""));
        return false;
    }

    /** Reports a check that needs a branch with a row, and the remedy if only a table is missing for that. */
    private Finding skipped(String check, String otherReason) {
        String create = probe.missingTable();
        return create.isEmpty()
                ? Finding.skipped(check, otherReason)
                : new Finding(
                        check,
                        Finding.Verdict.SKIPPED,
                        "not tested, because the check has to write to the table of commit markers, which does not exist"
                                + " yet",
                        "run the doctor again after the first transaction over several databases, or after " + create);
    }

    private void failedBranch(RecoverableResource another) throws SQLException, ResourceUnreachableException {
        BranchId id = ids.next();
        WorkBranch branch = begin(id);
        try {
            try (Connection handle = branch.newHandle()) {
                probe.write(handle);
                requireRefusal(handle);
            }
            if (!branch.twoPhase()) {
                found.add(Finding.ok(FAILED_BRANCH, "not needed, because this database never prepares branches"));
                return;
            }
            PrepareAnswer answer = branch.prepare();
            boolean prepared = find(another, id) != null;
            boolean mayPrepare = probe.preparesAfterRefusedStatements() && (prepared || !probe.listsBranchesOfTrials());
            if (answer.vote() == Vote.YES && !mayPrepare) {
                found.add(Finding.problem(
                        FAILED_BRANCH,
                        "after one of its statements failed, the test branch voted YES and is "
                                + (prepared ? "" : "not ")
                                + "prepared",
                        ""));
            } else if (answer.vote() != Vote.YES && prepared) {
                found.add(Finding.problem(
                        FAILED_BRANCH,
                        "the test branch voted " + voteOf(answer) + ", but the database lists it as prepared",
                        ""));
            } else {
                found.add(Finding.ok(
                        FAILED_BRANCH,
                        answer.vote() == Vote.YES
                                ? "a failed statement does not roll back the rest of its branch"
                                : "a branch with a failed statement is not prepared, and votes " + voteOf(answer)));
            }
        } finally {
            branch.rollback();
            branch.release();
            probe.cleanUp(id);
        }
    }

    private void requireRefusal(Connection handle) {
        try {
            probe.fail(handle);
        } catch (SQLException expected) {
            return;
        }
        found.add(Finding.problem(FAILED_BRANCH, "a test statement that was meant to fail succeeded", ""));
    }

    private void readOnlyBranch(RecoverableResource another) throws SQLException, ResourceUnreachableException {
        BranchId id = ids.next();
        WorkBranch branch = begin(id);
        Vote vote = null;
        try {
            try (Connection handle = branch.newHandle()) {
                probe.session(handle);
            }
            if (branch.looksReadOnly()) {
                vote = branch.endReadOnly().vote();
            }
            if (vote != Vote.YES && find(another, id) != null) {
                found.add(Finding.problem(READ_ONLY_BRANCH, "a read-only test branch was left prepared", ""));
            } else {
                found.add(Finding.ok(
                        READ_ONLY_BRANCH,
                        vote == Vote.READ_ONLY
                                ? "a read-only branch ends without being prepared"
                                : "a read-only branch is prepared like any other"));
            }
        } finally {
            if (vote != Vote.READ_ONLY) {
                branch.rollback();
            }
            branch.release();
        }
    }

    private WorkBranch begin(BranchId id) throws SQLException {
        return begin(id, pool.borrow());
    }

    private WorkBranch begin(BranchId id, Connection pooled) throws SQLException {
        return database.begin(
                id, new TrialBranches.Context(timeLeft), new BorrowedConnection(pool, pooled).withoutFilters());
    }

    private static @Nullable Listed find(RecoverableResource another, BranchId id) throws ResourceUnreachableException {
        return another.prepared().stream()
                .filter(one -> id.equals(one.branch()))
                .findFirst()
                .orElse(null);
    }

    private static String voteOf(PrepareAnswer answer) {
        Vote vote = answer.vote();
        return vote == null ? "nothing" : vote.toString();
    }
}
