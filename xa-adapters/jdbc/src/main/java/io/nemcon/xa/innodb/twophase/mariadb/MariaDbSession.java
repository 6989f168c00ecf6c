package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.innodb.connection.AnswerLimit;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.twophase.InnoDbKeeping;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Connection;

/**
 * A branch's own connection, used beneath the pool. Commands that end a phase are sent as one compound statement: that
 * takes one round trip and stops at the first error, and the connection need not allow several statements in a string.
 * Each command has the answer timeout as its limit; after any exception but a refusal ({@link #refused}) nothing is
 * known of what it did.
 */
final class MariaDbSession {

    /**
     * Fails if the server has rolled the branch back already. After a deadlock it accepts further statements that it
     * will never commit, and the branch must not be prepared or committed as if they counted.
     */
    private static final String REQUIRE_TRANSACTION = "IF @@in_transaction = 0 THEN SIGNAL SQLSTATE 'XA100'"
            + " SET MYSQL_ERRNO = 1402, MESSAGE_TEXT = 'the server has rolled the branch back already'; END IF; ";

    /**
     * If the witness table is missing, ends the compound statement before anything else is done, with NULL for
     * {@code prepared_at}.
     */
    private static final String LEAVE_WITHOUT_TABLE =
            "DECLARE EXIT HANDLER FOR " + InnoDbErrors.NO_SUCH_TABLE + " SELECT NULL; ";

    private final Connection connection;
    private final Owner owner;
    private final WitnessTable table;
    private final BranchId branch;
    private final String xid;
    private final AnswerLimit answers;

    /** Null if nobody keeps a redo log of the branch. */
    private final InnoDbKeeping.@Nullable Words kept;

    MariaDbSession(
            Connection connection,
            Owner owner,
            WitnessTable table,
            BranchId branch,
            Duration answerTimeout,
            InnoDbKeeping.@Nullable Words kept) {
        this.kept = kept;
        this.connection = connection;
        this.owner = owner;
        this.table = table;
        this.branch = branch;
        this.xid = InnoDbXid.literal(branch);
        this.answers = new AnswerLimit(connection, answerTimeout);
    }

    WitnessTable table() {
        return table;
    }

    Owner owner() {
        return owner;
    }

    /** SQL that records whose the kept changes are; empty if none are kept. */
    private String noted() {
        return kept == null ? "" : kept.end();
    }

    /** Whether an agent reports finished branches. Only while the connection is in no transaction. */
    boolean isLeftToAgent(LeftReports reports) {
        return reports.isCompletionReportedByAgent(connection);
    }

    /** Whether the server refused the command and is still there, so that nothing of the command was done. */
    boolean refused(SQLException error) {
        return InnoDbErrors.isRefusal(error) && !connection.isClosed();
    }

    void start(boolean readOnly) throws SQLException {
        String start = "XA START " + xid;
        answers.set();
        if (readOnly) {
            execute(compound("SET TRANSACTION READ ONLY; " + start + ";"));
        } else {
            execute(kept == null ? start : compound(start + ";" + kept.begin()));
        }
        answers.lift();
    }

    /**
     * Writes the witness, then ends and prepares the branch. Returns null if the witness table is missing: the branch
     * is as it was, and can go on.
     */
    @Nullable
    Witness prepare(DeciderTag decider) throws SQLException {
        answers.set();
        String statements =
                table.insertVote(branch, owner, decider) + noted() + "; XA END " + xid + "; XA PREPARE " + xid;
        return leaveWitness("", statements, "XA PREPARE").map(Witness::new).orElse(null);
    }

    /** Ends and prepares a branch that nobody will look for once its connection has ended. */
    void prepareWithoutWitness() throws SQLException {
        answers.set();
        execute(compound(REQUIRE_TRANSACTION + "XA END " + xid + "; XA PREPARE " + xid + ";"));
    }

    /**
     * Runs statements that begin with the insert of the witness. Returns the time of that insert, or nothing if the
     * table is missing.
     */
    private Optional<String> leaveWitness(String handlers, String statements, String last) throws SQLException {
        String compound = compound(LEAVE_WITHOUT_TABLE + handlers + REQUIRE_TRANSACTION + statements + ";");
        return DriverCalls.answer(() -> {
            try (Statement statement = connection.createStatement()) {
                if (!statement.execute(compound)) {
                    throw strange(last);
                }
                Optional<String> insertedAt = Optional.ofNullable(singleText(statement));
                if (statement.getMoreResults() || statement.getUpdateCount() < 0) {
                    throw strange(last);
                }
                return insertedAt;
            }
        });
    }

    private static @Nullable String singleText(Statement statement) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    private static SQLException strange(String command) {
        return new SQLException("the server sent an unexpected response to " + command, "08P01");
    }

    void commitOnePhase() throws SQLException {
        answers.set();
        execute(compound(REQUIRE_TRANSACTION + (kept == null ? "" : noted().substring(2) + "; ") + "XA END " + xid
                + "; XA COMMIT " + xid + " ONE PHASE;"));
    }

    /**
     * Commits without waiting for a decision, with a row by which the outcome can be found out if the commit is not
     * answered. A READ ONLY transaction can have no row, and needs none. Returns false if the table is missing: the
     * branch is as it was, and can go on.
     */
    boolean commitWitnessed(CommitKind kind) throws SQLException {
        answers.set();
        String end = noted() + "; XA END " + xid;
        String onePhase = end + "; XA COMMIT " + xid + " ONE PHASE";
        String commit = kind == CommitKind.ONE_PHASE ? onePhase : end + "; XA PREPARE " + xid + "; XA COMMIT " + xid;
        String ifReadOnly = "DECLARE EXIT HANDLER FOR " + InnoDbErrors.READ_ONLY_TRANSACTION + " BEGIN SELECT 0"
                + onePhase + "; END; ";
        return leaveWitness(ifReadOnly, table.insert(branch, owner, kind) + commit, "XA COMMIT")
                .isPresent();
    }

    /**
     * Rolls the branch back in any state but prepared. Errors of XA END are ignored: it may have been done already, or
     * be refused after a deadlock.
     */
    void rollback() throws SQLException {
        answers.set();
        execute(compound("BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END; XA END " + xid
                + "; END; XA ROLLBACK " + xid + ";" + (kept == null ? "" : " SET @nemcon_keeps = NULL;")));
    }

    void commitPrepared() throws SQLException {
        answers.set();
        execute("XA COMMIT " + xid);
    }

    void rollbackPrepared() throws SQLException {
        answers.set();
        execute("XA ROLLBACK " + xid);
    }

    private static String compound(String statements) {
        return "BEGIN NOT ATOMIC " + statements + " END";
    }

    private void execute(String command) throws SQLException {
        DriverCalls.run(() -> Queries.executeCompound(connection, command));
    }

    /** Restores the connection's settings, so that it can go back to the pool. Only once its branch is over. */
    void reset() throws SQLException {
        connection.setAutoCommit(true);
        answers.lift();
    }
}
