package io.nemcon.agent;

import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.DeciderQuery;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the commits that no application counts: the last ones of a process that was killed, and those that recovery has
 * made. The active agent makes a step of its {@link CounterRow} after them, over its own connection. It does so only in a
 * database that has counters already. Agent thread only.
 */
final class CommitsOfOthers {

    private static final Logger LOG = LoggerFactory.getLogger(CommitsOfOthers.class);

    /** A step that fails is repeated in further rounds, but must not keep delaying them. */
    private static final int ATTEMPTS_MAX = 5;

    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final CounterRow row;
    private final CounterWriter database;

    /** Whether a session may have ended since the coordinator was last asked. */
    private boolean mayHaveCrash;

    private boolean hasRecovered;
    private int failedAttempts;

    /** The newest crash that needs no further step. */
    private long handledCrashIndex;

    CommitsOfOthers(CoordinatorCalls coordinator, ResourceName resource, CounterRow row, CounterWriter database) {
        this.coordinator = coordinator;
        this.resource = resource;
        this.row = row;
        this.database = database;
    }

    void onRound(RecoveryRound round) {
        mayHaveCrash |= round.wasFullScanRequested();
        hasRecovered |= round.hasFinishedBranches();
    }

    /** Makes a step if one is needed. Returns false if that has failed, which may be because commits are lost. */
    boolean countIfDue(LastResourceRecovery.RestoreCheck check)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!mayHaveCrash && !hasRecovered) {
            return true;
        }
        PrimaryAnswer.Counters known = queryCounters();
        boolean due = !known.all().isEmpty() && (hasRecovered || hasUncountedCrash(known));
        String failure = due && !check.isRestoredOrReplaced() ? step() : "";
        if (!failure.isEmpty() && ++failedAttempts < ATTEMPTS_MAX) {
            return false;
        }
        if (!failure.isEmpty()) {
            LOG.warn(
                    "resource {}: a loss of the last commits of a killed application would go unnoticed until another"
                            + " one commits, because this agent could not raise its commit counter: {}",
                    resource,
                    failure);
        }
        handledCrashIndex = known.lastCrashIndex();
        mayHaveCrash = false;
        hasRecovered = false;
        failedAttempts = 0;
        return failure.isEmpty();
    }

    /** Whether a step covers the last commits of each process that has crashed. */
    boolean areCounted() throws GroupUnreachableException, InterruptedException {
        return !hasUncountedCrash(queryCounters());
    }

    private PrimaryAnswer.Counters queryCounters() throws GroupUnreachableException, InterruptedException {
        return coordinator.query(new DeciderQuery.Counters(resource), PrimaryAnswer.Counters.class);
    }

    /** The step of a session that was opened after a crash is later than the crashed process's commits. */
    private boolean hasUncountedCrash(PrimaryAnswer.Counters known) {
        return known.lastCrashIndex() != handledCrashIndex
                && known.all().stream().noneMatch(counter -> counter.session().index() > known.lastCrashIndex());
    }

    /** Returns why no step was made; empty if one was, or none is possible in this database. */
    private String step() throws InterruptedException {
        try {
            return row.tryStepAndReport(database) == CounterRow.Progress.NOT_COUNTED && database.isWritable()
                    ? "an earlier step is missing, or another one is still running"
                    : "";
        } catch (SQLException | GroupUnreachableException failed) {
            return JdbcPasswords.masked(failed.toString());
        }
    }
}
