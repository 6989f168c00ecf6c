package io.nemcon.xa.internal;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Repeats checks of a data source's start in the background while it is in use, because an operator or a failover can
 * change what they have seen. Thread-safe.
 */
public final class RepeatedChecks {

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** While transactions are refused, the remedy should take effect soon. */
    private static final long REFUSING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Asks the servers, within a time limit of its own. */
    public interface Check {
        List<Finding> run() throws SQLException;
    }

    private final DatabaseRisks risks;
    private final List<RiskKind> kinds;
    private final Check check;
    private final AtomicBoolean running = new AtomicBoolean();

    private volatile long checkedNanos = System.nanoTime();
    private volatile boolean closed;

    /** @param kinds the risks that the check looks for, and withdraws if it does not find them */
    public RepeatedChecks(AdapterSettings settings, Set<RiskKind> kinds, Check check) {
        this.risks = new DatabaseRisks(settings);
        this.kinds = settings.isOnlyResource()
                ? List.of()
                : kinds.stream().filter(risks::applies).sorted().toList();
        this.check = check;
    }

    /** Starts the check if it is due. Never waits. */
    public void beforeBranch() {
        if (isDue() && running.compareAndSet(false, true)) {
            Connecting.inBackground(this::run);
        }
    }

    private boolean isDue() {
        long elapsedNanos = System.nanoTime() - checkedNanos;
        for (RiskKind kind : kinds) {
            if (elapsedNanos >= INTERVAL_NANOS || (elapsedNanos >= REFUSING_INTERVAL_NANOS && risks.isRefused(kind))) {
                return true;
            }
        }
        return false;
    }

    public void close() {
        closed = true;
    }

    private void run() {
        try {
            List<Finding> findings = check.run();
            if (!closed) {
                kinds.forEach(kind -> update(kind, findings));
            }
        } catch (SQLException failed) {
            if (!closed) {
                String reason = "the server did not answer the periodic check (SQLState " + failed.getSQLState()
                        + "), which takes one more connection";
                kinds.forEach(kind -> risks.notChecked(kind, reason));
            }
        } finally {
            checkedNanos = System.nanoTime();
            running.set(false);
        }
    }

    private void update(RiskKind kind, List<Finding> findings) {
        Finding found =
                findings.stream().filter(one -> one.risk() == kind).findFirst().orElse(null);
        if (found == null) {
            risks.withdraw(kind);
        } else if (found.verdict() == Finding.Verdict.SKIPPED) {
            if (risks.isRefused(kind)) { // For example, the second writable server has been shut down.
                risks.withdraw(kind);
            }
            risks.notChecked(kind, found.words());
        } else {
            risks.report(kind, found.wordsAndFix());
        }
    }
}
