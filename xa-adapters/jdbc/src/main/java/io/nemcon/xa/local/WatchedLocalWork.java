package io.nemcon.xa.local;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.local.TransactionWatch.Effect;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.text.SqlText;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work of a branch in local mode, where the database does not keep statements from committing. Refuses those
 * that are known to end the transaction, and detects the others by a {@link TransactionMarker}. After one of
 * the {@link ImplicitCommits} that are allowed, the transaction has only the guarantees of the driver. Thread-safe.
 */
final class WatchedLocalWork extends LocalWork {

    private final CommitRules rules;
    private final TransactionMarker marker;
    private final TransactionWatch watch;
    private final ImplicitCommits implicitCommits;

    /** What the watch has said about an end of the transaction. */
    private volatile @Nullable String ended;

    /** The first error that the work is not proven to have survived. */
    private volatile @Nullable SQLException unproven;

    /** Whether a savepoint was set after that error, so that a rollback to a savepoint proves nothing. */
    private volatile boolean hasLaterSavepoint;

    WatchedLocalWork(Connection connection, CommitRules rules, ImplicitCommits implicitCommits, StatementRisks risks)
            throws SQLException {
        super(rules.dialect(), false);
        this.rules = rules;
        this.implicitCommits = implicitCommits;
        this.watch = rules.watch(connection);
        this.marker = new TransactionMarker(connection, rules, watch, text -> onHiddenCommit(text, risks));
    }

    /** The transaction goes on, because only its commit can make it whole. */
    private static void onHiddenCommit(SqlText text, StatementRisks risks) {
        if (risks.needsAtomicity()) {
            risks.registry()
                    .notChecked(
                            RiskKind.IMPLICIT_COMMIT,
                            risks.resource(),
                            text.beginning()
                                    + " has committed the work before it, which Nemcon could not see"
                                    + " in time. Run it outside transactions");
        }
    }

    CommitRules rules() {
        return rules;
    }

    /** Makes sure that the open transaction is the one that did the work. If not, {@link #trouble} says so. */
    void verify() {
        try {
            DriverCalls.run(watch::requireCommittable);
            marker.release();
        } catch (SQLException e) {
            noteFailure(e, true);
        }
    }

    TransactionMarker marker() {
        return marker;
    }

    @Override
    public @Nullable String standardEndFor(String firstWord) {
        return watch.standardEndFor(firstWord);
    }

    @Override
    public void requireAllowed(SqlText statement) throws SQLException {
        if (rules.changesSchemaAndCommits(statement)
                && implicitCommits.allow(statement.firstWord().toUpperCase(Locale.ROOT))) {
            marker.forget();
            return;
        }
        String command = rules.endingCommand(statement);
        if (!command.isEmpty()) {
            throw refusal(command);
        }
        watch.requireAllowed(statement);
        if (!implicitCommits.any()) {
            marker.accept(statement);
        }
        if (unproven != null && statement.beginsWith("savepoint")) {
            hasLaterSavepoint = true;
        }
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        super.starting(text);
        if (!implicitCommits.any()) {
            marker.starting(text);
            watch.starting(text);
        }
    }

    @Override
    public void beforeOwnStatements() throws SQLException {
        implicitCommits.beforeOwnStatements();
    }

    ImplicitCommits implicitCommits() {
        return implicitCommits;
    }

    @Override
    public void unwrapped() {
        super.unwrapped();
        watch.unwrapped();
    }

    @Override
    public void requireSameSession() throws SQLException {
        try {
            watch.requireSameSession();
        } catch (SQLException replaced) {
            marker.failed(false);
            throw replaced;
        }
    }

    @Override
    public boolean losesSession(SQLException error) {
        return watch.losesSession(error);
    }

    @Override
    public void failed(SQLException error) {
        boolean hadWork = any() || error instanceof BatchUpdateException;
        boolean rolledBack = rules.rollsBack(error);
        noteFailure(error, rolledBack);
        marker.failed(rolledBack);
        watch.failed(error);
        if (trouble() == null && !losesSession(error) && !marker.noticesEnd() && !implicitCommits.any()) {
            checkEffectOf(error, hadWork);
        }
    }

    private void checkEffectOf(SQLException error, boolean hadWork) {
        try {
            Effect effect = DriverCalls.answer(() -> watch.effectOf(error));
            if (effect == Effect.ROLLED_BACK) {
                noteFailure(error, true);
            } else if (effect == Effect.UNKNOWN && hadWork && unproven == null) {
                unproven = error;
            }
        } catch (SQLException unchecked) {
            noteFailure(unchecked, true);
        }
    }

    @Override
    public void rolledBackToSavepoint() {
        if (!hasLaterSavepoint) {
            unproven = null;
        }
    }

    /** Returns why the commit of this work must not decide for other databases, if it must not. */
    Optional<String> decisionRefusal() {
        return Optional.ofNullable(unproven)
                .map(
                        error -> "a statement failed (" + error.getMessage()
                                + "), and the database cannot prove that it has kept the earlier work; to go on after such an"
                                + " error, call Connection.setSavepoint() before the statement and rollback(savepoint) after it");
    }

    @Override
    public @Nullable String endedBy(SqlText text) {
        if (!implicitCommits.any()) {
            ended = watch.endedBy(text);
        }
        return endOrFailedCheck();
    }

    private @Nullable String endOrFailedCheck() {
        String by = ended;
        return by != null ? by : marker.failedCheck();
    }

    @Override
    public String partCommitted() {
        String by = ended;
        return by != null ? by : marker.partCommitted();
    }

    @Override
    public @Nullable String trouble() {
        String trouble = super.trouble();
        return trouble != null ? trouble : endOrFailedCheck();
    }
}
