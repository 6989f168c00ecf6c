package io.nemcon.xa.local;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.WorkListener;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work of a branch in local mode, where the database does not keep statements from committing. Refuses those
 * that are known to end the transaction, and detects the others by a {@link TransactionMarker}. Thread-safe.
 */
final class WatchedLocalWork implements WorkListener, ObservedWork {

    /** Refuses nothing by itself. */
    private final LocalWork work = new LocalWork(false);

    private final CommitRules rules;
    private final TransactionMarker marker;
    private final @Nullable WorkListener ofDialect;

    /** What the dialect's listener has said about an end of the transaction. */
    private volatile @Nullable String ended;

    /** @param ofDialect see {@link LocalDialect#workListener} */
    WatchedLocalWork(Connection connection, CommitRules rules, @Nullable WorkListener ofDialect) {
        this.rules = rules;
        this.marker = new TransactionMarker(connection, rules);
        this.ofDialect = ofDialect;
    }

    TransactionMarker marker() {
        return marker;
    }

    @Override
    public void requireAllowed(String firstWord, String sql) throws SQLException {
        String command = rules.endingCommand(firstWord, sql);
        if (!command.isEmpty()) {
            throw LocalWork.refusal(command);
        }
        if (ofDialect != null) {
            ofDialect.requireAllowed(firstWord, sql);
        }
        marker.accept(firstWord, sql);
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        work.starting(text);
        marker.starting(text);
        if (ofDialect != null) {
            ofDialect.starting(text);
        }
    }

    @Override
    public void worked(boolean onlyRead) {
        work.worked(onlyRead);
    }

    @Override
    public void unwrapped() {
        work.unwrapped();
    }

    @Override
    public void failed(SQLException error) {
        work.failed(error);
        marker.failed(LocalWork.rollsBack(error));
        if (ofDialect != null) {
            ofDialect.failed(error);
        }
    }

    @Override
    public @Nullable String endedBy(SqlText text) {
        if (ofDialect != null) {
            ended = ofDialect.endedBy(text);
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
    public boolean any() {
        return work.any();
    }

    @Override
    public boolean mayHaveWritten() {
        return work.mayHaveWritten();
    }

    /** See {@link LocalWork#firstFailure}. */
    String firstFailure() {
        return work.firstFailure();
    }

    @Override
    public @Nullable SQLException failure() {
        return work.failure();
    }

    @Override
    public @Nullable String trouble() {
        String trouble = work.trouble();
        return trouble != null ? trouble : endOrFailedCheck();
    }
}
