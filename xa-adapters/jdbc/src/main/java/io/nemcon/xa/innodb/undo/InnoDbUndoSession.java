package io.nemcon.xa.innodb.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.innodb.connection.AnswerLimit;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.undo.procedure.BranchProcedures;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.util.constants.ConnectionState;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * A branch's own connection in undo mode, spoken to beneath the pool. While it serves branches it is not in auto-commit
 * mode, so that a branch begins with its first statement, and with it the number under which that is written down: the
 * vote before has drawn it.
 */
final class InnoDbUndoSession implements UndoSession {

    // how a branch votes, as the procedure knows it

    private static final int VOTED = 0;
    private static final int DECIDED = 1;

    /** Voted, and no statement of it can have been undone. */
    private static final int COUNTED = 2;

    private final BranchId id;
    private final Connection connection;
    private final Owner owner;
    private final InnoDbWork work;
    private final AdapterSettings settings;
    private final InnoDbUndoLog log;
    private final LogPlace place;
    private final AnswerLimit answers;
    private final VoteNumbers numbers;

    /** There are no statements in blocks outside of routines. */
    private final boolean isMySql;

    /** Whether the triggers' own count of images is right as long as no statement fails. */
    private final boolean triggersCount;

    private final BooleanSupplier mayCommitLate;

    /** Whether a statement had to wait for an undecided branch. */
    private boolean hasWaited;

    private @Nullable SQLException voteError;

    /** @param mayCommitLate see {@link UndoSession#usesAsyncPhaseTwo} */
    InnoDbUndoSession(
            BranchId id,
            Connection connection,
            Owner owner,
            InnoDbWork work,
            AdapterSettings settings,
            LogPlace place,
            VoteNumbers numbers,
            InnoDbUndoLog log,
            BooleanSupplier mayCommitLate)
            throws SQLException {
        this.isMySql = ServerKind.isMySql(connection);
        this.log = log;
        this.triggersCount = log.triggersCount();
        this.mayCommitLate = mayCommitLate;
        this.numbers = numbers;
        this.id = id;
        this.connection = connection;
        this.owner = owner;
        this.work = work;
        this.settings = settings;
        this.place = place;
        this.answers = new AnswerLimit(connection, settings.answerTimeout());
    }

    /** Costs a message only if the connection was used alone before, or not at all. */
    void begin() throws SQLException {
        if (!work.isReadOnly()) {
            work.recordIntentBy(this::recordIntent);
        }
        if (work.isReadOnly()) {
            answers.set();
            leave(connection, place); // there is nothing to capture, and no number could be drawn
            execute("START TRANSACTION READ ONLY");
            answers.lift();
        } else if (connection.getAutoCommit()) {
            answers.set();
            execute("CALL " + place.prefix() + "nemcon_join()");
            tellDriverOfManualCommit();
            answers.lift();
        }
    }

    /**
     * Connector/J does not learn from the server that auto-commit is off. MariaDB's driver does, but after a reconnect it
     * restores only the settings that are flagged. The new session would commit each statement, uncaptured.
     */
    private void tellDriverOfManualCommit() throws SQLException {
        connection.setAutoCommit(false);
        if (Drivers.isMariaDb(connection)) {
            ((org.mariadb.jdbc.Connection) connection).getContext().addStateFlag(ConnectionState.STATE_AUTOCOMMIT);
        }
    }

    /**
     * Inserts the branch's row before its vote, so that a statement which commits leaves an undecided branch. An undo
     * log of an earlier release cannot do that, and {@link InnoDbUndoLog} warns of it.
     */
    private void recordIntent() throws SQLException {
        try {
            execute("CALL " + place.prefix() + "nemcon_record_intent(" + InnoDbXid.pair(id) + ")");
        } catch (SQLException e) {
            if (!InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_ROUTINE)
                    && !InnoDbErrors.is(e, InnoDbErrors.ROUTINE_REFUSED)
                    && !InnoDbErrors.is(e, InnoDbErrors.READ_ONLY_TRANSACTION)) {
                throw e;
            }
        }
    }

    /** From a connection that serves branches back to one that commits each statement. */
    static void leave(Connection connection, LogPlace place) throws SQLException {
        if (!connection.getAutoCommit()) {
            execute(connection, "CALL " + place.prefix() + "nemcon_leave()");
            connection.setAutoCommit(true); // Connector/J does not learn that from the server
        }
    }

    @Override
    public ObservedWork observedWork() {
        return work;
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (work.mayHaveWritten()) {
            return false;
        }
        answers.set();
        if (work.isReadOnly()) {
            execute("COMMIT");
        } else {
            endRead();
        }
        return true;
    }

    private void endRead() throws SQLException {
        if (isMySql) {
            execute("COMMIT");
            execute("SAVEPOINT nemcon");
        } else {
            execute("BEGIN NOT ATOMIC COMMIT; SAVEPOINT nemcon; END");
        }
    }

    /** A writer that meets the branch before waits for it. */
    @Override
    public boolean usesAsyncPhaseTwo() {
        return mayCommitLate.getAsBoolean();
    }

    @Override
    public boolean wasBlockedByOtherBranch() {
        return hasWaited;
    }

    @Override
    public void commitPhaseOne(BranchId branch, boolean decided) throws SQLException {
        if (decided && work.isReadOnly()) {
            endIfReadOnly();
            return;
        }
        answers.set();
        if (!decided) {
            work.requireUndoable();
        }
        int how = decided ? DECIDED : triggersCount && work.isPlain() ? COUNTED : VOTED;
        String vote = vote(branch, how);
        try {
            hasWaited = isMySql ? numbers.send(connection, vote) : numbers.run(connection, vote);
        } catch (SQLException e) {
            voteError = e;
            throw RowProblems.isReport(e) ? failedRehearsal(e) : e;
        }
    }

    private SQLException failedRehearsal(SQLException error) {
        return new SQLException(
                "the branch cannot commit in undo mode, because a trial undo of its changes failed: "
                        + RowProblems.read(connection, error).getMessage()
                        + "; put the body of the trigger that fails between IF @nemcon_undoing IS NULL THEN and END IF,"
                        + " and run nemcon undo install",
                error.getSQLState(),
                error.getErrorCode(),
                error);
    }

    private String vote(BranchId branch, int how) {
        return "CALL " + place.before(connection) + "nemcon_vote(" + InnoDbXid.pair(branch) + ", " + how + ")";
    }

    @Override
    public long lastCommitPosition() {
        return numbers.last();
    }

    @Override
    public void rollback() throws SQLException {
        answers.set();
        execute(
                work.isReadOnly()
                        ? "ROLLBACK"
                        : "CALL " + place.prefix() + "nemcon_rollback(" + InnoDbXid.pair(id) + ")");
        if (voteError != null) {
            requireNoEffect(voteError);
        }
    }

    private void requireNoEffect(SQLException error) throws SQLException {
        if (InnoDbErrors.is(error, BranchProcedures.NOT_CAPTURED)) {
            // The driver may have repeated the vote in a new session, while the first one is still committing.
            throw error;
        }
        if (InnoDbErrors.is(error, BranchProcedures.UNDONE_BEFORE)) {
            return; // The row that is there was not written by this vote.
        }
        UndoSession.requireNoVote(log.stateOf(connection, id));
        endRead();
    }

    @Override
    public Connection idleConnection() {
        return connection;
    }

    @Override
    public void terminateOnServer(Connection other) throws SQLException {
        if (isMySql) {
            endInMySql(other);
            return;
        }
        execute(
                other,
                "BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR " + InnoDbErrors.NO_SUCH_THREAD + ", "
                        + InnoDbErrors.NOT_OWNER_OF_THREAD + " BEGIN END; IF ABS(" + ConnectionOwners.SERVER_STARTED
                        + " - "
                        + owner.serverStarted() + ") < 2 THEN KILL HARD CONNECTION " + owner.connectionId()
                        + "; END IF; END");
    }

    private void endInMySql(Connection other) throws SQLException {
        boolean sameServer = DriverCalls.answer(() -> Queries.isTrue(
                other,
                "SELECT ABS(" + ConnectionOwners.serverStarted(other) + " - "
                        + owner.serverStarted() + ") < 2 FROM information_schema.PROCESSLIST WHERE ID = "
                        + owner.connectionId()));
        if (!sameServer) {
            return;
        }
        try {
            execute(other, "KILL CONNECTION " + owner.connectionId());
        } catch (SQLException e) {
            if (!InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_THREAD)
                    && !InnoDbErrors.is(e, InnoDbErrors.NOT_OWNER_OF_THREAD)) {
                throw e;
            }
        }
    }

    @Override
    public void cancel() throws SQLException {
        try (InnoDbInspection inspection = InnoDbInspection.open(settings)) {
            inspection.cancel(owner);
        }
    }

    /** Also ends a read that came after the vote: the next branch would see no more than that. */
    @Override
    public void reset() throws SQLException {
        if (!isMySql
                && (((org.mariadb.jdbc.Connection) connection).getContext().getServerStatus()
                                & ServerStatus.IN_TRANSACTION)
                        != 0) {
            endRead();
        }
        answers.lift();
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        try {
            return InnoDbErrors.isRefusal(error) && !connection.isClosed();
        } catch (SQLException broken) {
            return false;
        }
    }

    @Override
    public String describe() {
        return (isMySql ? "mysql" : "mariadb") + ", connection " + owner.connectionId();
    }

    private void execute(String command) throws SQLException {
        execute(connection, command);
    }

    private static void execute(Connection connection, String command) throws SQLException {
        DriverCalls.run(() -> Queries.executeCompound(connection, command));
    }
}
