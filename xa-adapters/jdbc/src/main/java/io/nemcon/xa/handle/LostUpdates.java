package io.nemcon.xa.handle;

import io.nemcon.xa.handle.RecentUpdates.Commit;
import io.nemcon.xa.handle.RecentUpdates.Row;
import io.nemcon.xa.handle.RecentUpdates.Update;
import io.nemcon.xa.handle.SqlTokens.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the updates of one branch that overwrite what another transaction of the data source has committed since this
 * branch has last read the table. It sends nothing, and judges by the order of events: the read had ended before the
 * other commit began, and the update has succeeded afterwards. A lock around the read makes that order impossible.
 * Thread-safe.
 */
final class LostUpdates {

    /** Limit of the updated rows that are checked. */
    static final int UPDATES_MAX = 1_000;

    /** Limit of the latest different queries that are remembered. */
    private static final int QUERIES_MAX = 100;

    /**
     * An update with its parameters.
     *
     * @param columns without times, because every writer of a row sets that of the last change
     * @param overwrites false if the database computes a column from its current value
     */
    record Write(Row row, String table, Set<String> columns, boolean overwrites) {}

    private static final class Read {
        final Set<String> names;

        /** That of the last commit that had begun when the query delivered its latest row. */
        volatile long commitNumber;

        Read(Set<String> names, long commitNumber) {
            this.names = names;
            this.commitNumber = commitNumber;
        }
    }

    private record Conflict(String table, Commit overwritten) {}

    private final RecentUpdates recent;
    private final List<Read> reads = new ArrayList<>();
    private final Map<Row, Set<String>> written = new HashMap<>();
    private final List<Conflict> conflicts = new ArrayList<>();
    private volatile @Nullable Read lastRead;
    private @Nullable Commit commit;
    private int session;
    private long thread;
    private boolean hasReachedLimit;

    LostUpdates(RecentUpdates recent) {
        this.recent = recent;
    }

    /** Called when the branch has selected a schema, or may have selected a tenant. */
    synchronized void onSessionChange(int hash) {
        session = 31 * session + hash;
    }

    @SuppressWarnings("ReferenceEquality") // Equal texts nearly always share their set.
    synchronized void afterQuery(Set<String> names) {
        reads.removeIf(read -> read.names == names);
        if (reads.size() == QUERIES_MAX) {
            reads.remove(0);
        }
        Read read = new Read(names, recent.lastCommitNumber());
        reads.add(read);
        lastRead = read;
    }

    /** A database that reads with locks may wait for a commit while it delivers a row. */
    void afterRow() {
        Read read = lastRead;
        if (read != null) {
            read.commitNumber = recent.lastCommitNumber();
        }
    }

    /** Returns null if a value of the key is not known. */
    synchronized @Nullable Write bind(RowUpdate update, BoundParameters parameters) {
        StringBuilder key = new StringBuilder();
        for (Map.Entry<String, Token> column : update.key().entrySet()) {
            String value = parameters.textOf(column.getValue());
            if (value == null) {
                return null;
            }
            key.append(column.getKey()).append('=').append(value).append('\0');
        }
        Set<String> columns = new HashSet<>(update.computed());
        update.assigned().forEach((column, value) -> {
            if (!parameters.isTime(value)) {
                columns.add(column);
            }
        });
        // A column that is both compared and set, such as a version, makes the update conditional.
        boolean overwrites = update.computed().isEmpty()
                && Collections.disjoint(update.key().keySet(), update.assigned().keySet());
        return new Write(
                new Row(session, update.qualifiedTable(), key.toString()), update.table(), columns, overwrites);
    }

    /** Called when the update has changed a row, so that no other open transaction has changed it. */
    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    synchronized void afterUpdate(Write write) {
        thread = Thread.currentThread().getId();
        if (write.columns().isEmpty()) {
            return;
        }
        if (written.size() == UPDATES_MAX && !written.containsKey(write.row())) {
            hasReachedLimit = true;
            return;
        }
        Update other = write.overwrites() ? recent.lastUpdateOf(write.row()) : null;
        // On the same thread, the other transaction ran while this one was suspended, and is known to it.
        if (other != null
                && other.thread() != thread
                && overwritesUnread(write, other)
                && conflicts.size() < UPDATES_MAX) {
            conflicts.add(new Conflict(write.table(), other.commit()));
        }
        written.computeIfAbsent(write.row(), row -> new HashSet<>()).addAll(write.columns());
    }

    /** Two updates that each set a column of their own only share such columns as the name of the last writer. */
    private boolean overwritesUnread(Write write, Update other) {
        Set<String> shared;
        if (write.columns().containsAll(other.columns())) {
            shared = other.columns();
        } else if (other.columns().containsAll(write.columns())) {
            shared = write.columns();
        } else {
            return false;
        }
        boolean hasRead = false;
        for (Read read : reads) {
            if (read.names.contains(write.table())
                    && (read.names.contains("*") || !Collections.disjoint(read.names, shared))) {
                if (read.commitNumber >= other.commit().number) {
                    return false;
                }
                hasRead = true;
            }
        }
        return hasRead;
    }

    /** It is not known which updates a savepoint has undone. */
    synchronized void onRollbackToSavepoint() {
        written.clear();
        conflicts.clear();
    }

    synchronized boolean hasReachedLimit() {
        return hasReachedLimit;
    }

    /** Returns the tables in which a commit of this branch would lose an update. */
    synchronized List<String> tablesWithConflicts() {
        return conflicts.isEmpty()
                ? List.of()
                : conflicts.stream()
                        .filter(conflict -> !conflict.overwritten().rolledBack)
                        .map(Conflict::table)
                        .distinct()
                        .toList();
    }

    /** Called before anything is sent that could end the branch's row locks. */
    synchronized void beforeCommit() {
        if (commit == null && !written.isEmpty()) {
            Commit begun = recent.beginCommit();
            commit = begun;
            written.forEach((row, columns) -> recent.add(new Update(row, columns, thread, begun)));
        }
    }

    synchronized void beforeRollback() {
        if (commit != null) {
            commit.rolledBack = true;
        }
    }
}
