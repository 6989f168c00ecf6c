package io.nemcon.xa.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.TwoPhasePort;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.twophase.BranchCommands;
import io.nemcon.xa.vendor.Witnesses;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A MySQL branch on one plain connection, from {@code XA START} to {@code XA COMMIT}. Each command has the answer
 * timeout as its limit. After any exception but a refusal ({@link #refused}), nothing is known of what it did.
 */
final class MySqlCommands implements BranchCommands, TwoPhasePort {

    /**
     * How long after the vote phase two runs without checking that the server is still the primary. A switchover makes
     * the server read-only, waits for a replica and promotes it, so an earlier commit is replicated all the same.
     */
    private static final long ROLE_TRUSTED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final BranchId id;
    private final String xid;
    private final AdapterSettings settings;
    private final Connection connection;
    private final Owner owner;
    private final MariaDbWork work;
    private final Witnesses markers;
    private final Departures departures;
    private final AnswerLimit answers;

    /** Null unless the branch's changes are captured for a redo log. */
    private final @Nullable MariaDbKeeping capture;

    private Witness marker = Witness.NONE;
    private long voteSentNanos;

    MySqlCommands(
            BranchId id,
            AdapterSettings settings,
            Connection connection,
            Owner owner,
            MariaDbWork work,
            Witnesses markers,
            Departures departures,
            @Nullable MariaDbKeeping capture) {
        this.id = id;
        this.xid = MySqlXids.literal(id);
        this.settings = settings;
        this.connection = connection;
        this.owner = owner;
        this.work = work;
        this.markers = markers;
        this.departures = departures;
        this.answers = new AnswerLimit(connection, settings.answerTimeout());
        this.capture = capture;
    }

    void start() throws SQLException {
        execute("XA START " + xid);
        if (capture != null) {
            capture.begin(connection);
        }
        answers.lift();
    }

    @Override
    public TwoPhasePort twoPhase() {
        return this;
    }

    @Override
    public Inspector inspector() {
        return (doubt, voted, timeoutMs) -> new MySqlBranchInspection(
                MariaDbInspection.open(settings, timeoutMs), markers.rows(), departures, id, owner, doubt, marker);
    }

    @Override
    public ObservedWork work() {
        return work;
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
        insertMarker();
        end();
        voteSentNanos = System.nanoTime();
        execute("XA PREPARE " + xid);
        return Optional.of(marker);
    }

    /** The driver refuses the row on a connection that it takes for read-only. Such a branch goes on without it. */
    private void insertMarker() throws SQLException {
        answers.set();
        try {
            marker = DriverCalls.answer(() -> markers.leave(connection, id));
        } catch (SQLException e) {
            if (connection.isClosed() || MariaDbErrors.isRefusal(e) || !connection.isReadOnly()) {
                throw e;
            }
        }
    }

    private void end() throws SQLException {
        if (capture != null) {
            answers.set();
            capture.end(id, connection);
        }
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
        end();
        execute("XA COMMIT " + xid + " ONE PHASE");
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
        execute("XA ROLLBACK " + xid);
        if (capture != null) {
            capture.discard(connection);
        }
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        finish("XA COMMIT ");
        return capture != null && capture.reports().leftToAgent(connection)
                ? BranchStatus.LEFT_TO_AGENT
                : BranchStatus.COMMITTED;
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        finish("XA ROLLBACK ");
        return BranchStatus.ROLLED_BACK;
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
            }
        });
    }

    @Override
    public void cancel() throws SQLException {
        try (MariaDbInspection server =
                MariaDbInspection.open(settings, settings.verifyTimeout().toMillis())) {
            server.cancel(owner);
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
            return MariaDbErrors.isRefusal(error) && !connection.isClosed();
        } catch (SQLException broken) {
            return false;
        }
    }

    @Override
    public String message(SQLException error) {
        return MariaDbErrors.message(error);
    }

    @Override
    public String details() {
        return work.firstFailure();
    }

    @Override
    public String describe() {
        return settings.name() + " (mysql, " + id + ", connection " + owner.connectionId() + ")";
    }
}
