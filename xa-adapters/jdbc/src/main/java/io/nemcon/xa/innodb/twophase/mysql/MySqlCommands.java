package io.nemcon.xa.innodb.twophase.mysql;

import io.nemcon.client.internal.Overlap;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.innodb.connection.AnswerLimit;
import io.nemcon.xa.innodb.connection.ConnectorJ;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.twophase.InnoDbKeeping;
import io.nemcon.xa.innodb.twophase.XaCommands;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.innodb.xid.MySqlXids;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.vendor.WitnessRows;
import io.nemcon.xa.vendor.Witnesses;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A MySQL branch on one plain connection, from {@code XA START} to {@code XA COMMIT}. Each command has the answer
 * timeout as its limit. After any exception but a refusal ({@link #refused}), nothing is known of what it did.
 *
 * <p>Statements share a message only if the application has set {@code allowMultiQueries}. Nemcon never sets it, because
 * it would let injected SQL append statements, and switching it on and off takes the two round trips that it saves.
 */
final class MySqlCommands extends XaCommands {

    /**
     * How long after the vote phase two runs without checking that the server is still the primary. A switchover makes
     * the server read-only, waits for a replica and promotes it, so an earlier commit is replicated all the same.
     */
    private static final long ROLE_TRUSTED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final String xid;
    private final Connection connection;
    private final Witnesses markers;
    private final Departures departures;
    private final AnswerLimit answers;

    /** Null unless the branch's changes are captured for a redo log. */
    private final @Nullable InnoDbKeeping capture;

    /** Whether statements may share a message. The server stops at the first one that fails. Never with a capture. */
    private final boolean multiQueries;

    private Witness marker = Witness.NONE;
    private long voteSentNanos;

    /** Whether the server refused the one-phase commit because it is read-only, which rolls the branch back. */
    private boolean refusedAsReadOnly;

    MySqlCommands(
            BranchId id,
            AdapterSettings settings,
            Connection connection,
            Owner owner,
            InnoDbWork work,
            Witnesses markers,
            Departures departures,
            @Nullable InnoDbKeeping capture,
            boolean multiQueries) {
        super("mysql", id, settings, owner, work);
        this.xid = MySqlXids.literal(id);
        this.connection = connection;
        this.markers = markers;
        this.departures = departures;
        this.answers = new AnswerLimit(connection, settings.answerTimeout());
        this.capture = capture;
        this.multiQueries = multiQueries;
    }

    void start() throws SQLException {
        execute("XA START " + xid);
        if (capture != null) {
            capture.begin(connection);
        }
        answers.lift();
    }

    @Override
    public Inspector inspector() {
        return (doubt, voted, timeoutMs) -> new MySqlBranchInspection(
                InnoDbInspection.open(settings, timeoutMs), markers.rows(), departures, id, owner, doubt, marker);
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (work.mayHaveWritten()) {
            return false;
        }
        commitOnePhase();
        return true;
    }

    @Override
    public Optional<Witness> prepare(DeciderTag decider) throws SQLException {
        if (!multiQueries || !prepareInOneMessage()) {
            Overlap.inRounds(List.of(this::insertMarker, this::endCapture, this::end, this::sendPrepare));
        }
        return Optional.of(marker);
    }

    private void sendPrepare() throws SQLException {
        voteSentNanos = System.nanoTime();
        execute("XA PREPARE " + xid);
    }

    /** Returns false, with the branch unchanged, if the marker can't be inserted right away. */
    private boolean prepareInOneMessage() throws SQLException {
        WitnessRows.Insert insert = markers.insertOf(id);
        if (insert == null || ConnectorJ.refusesUpdates(connection)) {
            return false;
        }
        answers.set();
        marker = insert.witness();
        voteSentNanos = System.nanoTime();
        try {
            DriverCalls.run(() -> {
                try (Statement statement = connection.createStatement()) {
                    // With execute, the driver would first ask the server whether the session is read-only.
                    statement.executeUpdate(insert.sql() + "; XA END " + xid + "; XA PREPARE " + xid);
                    readFurtherResults(statement);
                }
            });
            return true;
        } catch (SQLException e) {
            // The error code is not enough: if the branch had ended, a second insert would commit a false marker.
            if (!InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_TABLE)
                    || Objects.equals(markers.rows().awaitNumber(connection), insert.table())) {
                throw e;
            }
            marker = Witness.NONE;
            return false;
        }
    }

    /** The driver refuses the row on a connection that it takes for read-only. Such a branch goes on without it. */
    private void insertMarker() throws SQLException {
        answers.set();
        try {
            marker = DriverCalls.answer(() -> markers.leave(connection, id));
        } catch (SQLException e) {
            if (connection.isClosed()
                    || e.getErrorCode() != 0
                    || InnoDbErrors.losesSession(e)
                    || !connection.isReadOnly()) {
                throw e;
            }
        }
    }

    private void endCapture() throws SQLException {
        if (capture != null) {
            answers.set();
            capture.end(id, connection);
        }
    }

    private void end() throws SQLException {
        execute("XA END " + xid);
    }

    @Override
    public void beforeOnePhaseCommit() throws SQLException {
        if (settings.onePhaseWitness() && work.mayHaveWritten()) {
            insertMarker();
        }
    }

    @Override
    public void commitOnePhase() throws SQLException {
        String commit = "XA COMMIT " + xid + " ONE PHASE";
        try {
            if (multiQueries) {
                execute("XA END " + xid + "; " + commit);
            } else {
                Overlap.inRounds(List.of(this::endCapture, this::end, () -> execute(commit)));
            }
        } catch (SQLException e) {
            refusedAsReadOnly = InnoDbErrors.is(e, InnoDbErrors.READ_ONLY) && refused(e);
            throw e;
        }
    }

    /** Rolls the branch back in any state. XA END is refused if it was done already, and after a deadlock. */
    @Override
    public void rollback() throws SQLException {
        try {
            execute("XA END " + xid);
        } catch (SQLException e) {
            if (!refused(e)) {
                throw e;
            }
        }
        try {
            execute("XA ROLLBACK " + xid);
        } catch (SQLException e) {
            // After any other error of a commit, a branch that is gone may have committed.
            if (!refusedAsReadOnly || !InnoDbErrors.is(e, InnoDbErrors.UNKNOWN_XID)) {
                throw e;
            }
        }
        if (capture != null) {
            capture.discard(connection);
        }
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        finish("XA COMMIT ");
        return capture != null && capture.reports().isCompletionReportedByAgent(connection)
                ? BranchStatus.LEFT_TO_AGENT
                : BranchStatus.COMMITTED;
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        finish("XA ROLLBACK ");
        return BranchStatus.ROLLED_BACK;
    }

    /** Leaves half of the time as a margin, so that the check of the role is not due when phase two begins. */
    @Override
    public boolean commitsWithFirstMessage() {
        return System.nanoTime() - voteSentNanos < ROLE_TRUSTED_NANOS / 2;
    }

    private void finish(String command) throws SQLException {
        if (System.nanoTime() - voteSentNanos >= ROLE_TRUSTED_NANOS) {
            answers.set();
            ServerRole.requirePrimary(connection);
        }
        execute(command + xid);
    }

    private void execute(String command) throws SQLException {
        answers.set();
        DriverCalls.run(() -> {
            try (Statement statement = connection.createStatement()) {
                statement.execute(command);
                readFurtherResults(statement);
            }
        });
    }

    private void readFurtherResults(Statement statement) throws SQLException {
        while (multiQueries && (statement.getMoreResults() || statement.getUpdateCount() >= 0)) {
            // The error of a later statement is thrown here at the latest.
        }
    }

    @Override
    public void reset() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.setAutoCommit(true);
        }
        answers.lift();
    }

    @Override
    public boolean refused(SQLException error) {
        try {
            return InnoDbErrors.isRefusal(error) && !connection.isClosed();
        } catch (SQLException broken) {
            return false;
        }
    }
}
