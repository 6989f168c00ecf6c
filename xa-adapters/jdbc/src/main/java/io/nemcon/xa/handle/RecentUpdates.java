package io.nemcon.xa.handle;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** The rows that the transactions of one data source have updated last. Each row has one slot. Thread-safe. */
public final class RecentUpdates {

    private static final int SLOTS = 4_096;

    /** @param session a hash of what has selected the schema or tenant */
    record Row(int session, String table, String key) {}

    /** A commit that has begun. */
    static final class Commit {
        final long number;
        volatile boolean rolledBack;

        private Commit(long number) {
            this.number = number;
        }
    }

    /** @param thread the id of the thread that has sent the transaction's last update */
    record Update(Row row, Set<String> columns, long thread, Commit commit) {}

    private final AtomicReferenceArray<@Nullable Update> updates = new AtomicReferenceArray<>(SLOTS);
    private final AtomicLong commits = new AtomicLong();

    /** A commit with a higher number begins after this call. */
    long lastCommitNumber() {
        return commits.get();
    }

    Commit beginCommit() {
        return new Commit(commits.incrementAndGet());
    }

    void add(Update update) {
        updates.set(slotOf(update.row()), update);
    }

    @Nullable
    Update lastUpdateOf(Row row) {
        Update last = updates.get(slotOf(row));
        return last != null && last.row().equals(row) ? last : null;
    }

    private static int slotOf(Row row) {
        return row.hashCode() & (SLOTS - 1);
    }
}
