package io.nemcon.node.recent;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Counts the commits and rollbacks in the log for each minute of the last hour, by the ledger's time. Every node counts
 * what it applies, so the counts outlast a change of leader. A request that a client had to repeat is counted again.
 * Thread-safe.
 */
public final class DecisionCounts {

    private static final int MINUTES_MAX = 60;
    private static final long MINUTE_MS = 60_000;

    /** The counts of the minute that begins at this time. */
    public record Minute(long atMs, long commits, long rollbacks) {}

    private final long[] minutes = new long[MINUTES_MAX];
    private final long[] commits = new long[MINUTES_MAX];
    private final long[] rollbacks = new long[MINUTES_MAX];

    /** Time of the first entry that this node has applied; 0 before that. */
    private volatile long firstMs;

    /** Called by the apply thread. */
    void applied(long timeMs, List<Command> commands, List<Result> results) {
        if (firstMs == 0) {
            firstMs = timeMs;
        }
        int committed = 0;
        int rolledBack = 0;
        for (int i = 0; i < commands.size(); i++) {
            if (!(commands.get(i) instanceof Command.FromSession request)) {
                continue;
            }
            if (request.body() instanceof DeciderCommand.Committed byLastResources) {
                committed += byLastResources.transactions().size();
            } else if (request.body() instanceof SessionCommand.Decide decide
                    && results.get(i) instanceof Result.Decided decided) {
                committed += decided.outcome() == Outcome.COMMITTED && decide.decision() == Decision.COMMIT ? 1 : 0;
                rolledBack += decided.outcome() == Outcome.ABORTED ? 1 : 0;
            }
        }
        if (committed + rolledBack > 0) {
            add(Math.floorDiv(timeMs, MINUTE_MS), committed, rolledBack);
        }
    }

    /** Forgets the counts, because a snapshot has taken the place of entries that were not counted. */
    synchronized void clear() {
        firstMs = 0;
        Arrays.fill(commits, 0);
        Arrays.fill(rollbacks, 0);
    }

    private synchronized void add(long minute, int committed, int rolledBack) {
        int slot = Math.floorMod(minute, MINUTES_MAX);
        if (minutes[slot] != minute) {
            minutes[slot] = minute;
            commits[slot] = 0;
            rollbacks[slot] = 0;
        }
        commits[slot] += committed;
        rollbacks[slot] += rolledBack;
    }

    /** Returns each minute of the hour up to this time, the oldest first, without those before counting began. */
    public synchronized List<Minute> lastHour(long nowMs) {
        long last = Math.floorDiv(nowMs, MINUTE_MS);
        long first = firstMs == 0 ? last : Math.max(last - MINUTES_MAX + 1, Math.floorDiv(firstMs, MINUTE_MS));
        List<Minute> hour = new ArrayList<>();
        for (long minute = first; minute <= last; minute++) {
            int slot = Math.floorMod(minute, MINUTES_MAX);
            boolean counted = minutes[slot] == minute;
            hour.add(new Minute(minute * MINUTE_MS, counted ? commits[slot] : 0, counted ? rollbacks[slot] : 0));
        }
        return hour;
    }
}
