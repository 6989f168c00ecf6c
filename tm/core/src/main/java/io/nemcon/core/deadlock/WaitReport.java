package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/**
 * The waiting transactions of one process. It replaces the session's previous report.
 *
 * @param round the latest {@link WaitNotice#round} that the process had received before it looked at its databases
 */
public record WaitReport(SessionId session, long round, List<Part> parts) {

    /** Waiting transactions of one process that take part in the detection of deadlocks at a time. */
    public static final int PARTS_MAX = 1_000;

    /** Blockers of one wait, and connections and locks of one transaction, that the detection of deadlocks sees. */
    public static final int ITEMS_MAX = 64;

    /** Connections of the largest pool whose waits the detection of deadlocks sees. */
    public static final int HOLDERS_MAX = 64;

    public WaitReport {
        parts = List.copyOf(parts);
    }

    /**
     * What this process does in a transaction.
     *
     * @param ageMs the time since this process began or joined it
     * @param ending whether its commit or rollback has reached the databases, so that branches may be prepared
     * @param holds its connections, and the locks of threads that it keeps until it ends
     * @param waits empty if the transaction waits in another process
     */
    public record Part(Gtrid gtrid, long ageMs, boolean ending, List<LockHolder> holds, List<Wait> waits) {
        public Part {
            holds = holds.stream().limit(ITEMS_MAX).toList();
            waits = waits.stream().limit(ITEMS_MAX).toList();
        }
    }

    /** One wait of a transaction. */
    public sealed interface Wait {

        /** Returns a number that stays the same for as long as this wait lasts, and differs for the next one. */
        long number();
    }

    /** A statement that waits for a lock in a database. */
    public record RowWait(long number, ResourceName resource, long waitedMs, List<LockHolder> blockers)
            implements Wait {
        public RowWait {
            blockers = List.copyOf(blockers);
        }
    }

    /**
     * A wait for a pooled connection, which ends when any of the holders does. An older leader refuses a report with it.
     *
     * @param holders the transactions that have all connections of the pool
     */
    public record PoolWait(long number, ResourceName resource, List<Gtrid> holders) implements Wait {
        public PoolWait {
            holders = List.copyOf(holders);
            if (holders.isEmpty() || holders.size() > HOLDERS_MAX) {
                throw new IllegalArgumentException("a pool must have 1 to " + HOLDERS_MAX + " holders");
            }
        }
    }

    /** A wait for the group's locks, with the number of the request. The ledger knows who holds them. */
    public record LockWait(long number) implements Wait {}
}
