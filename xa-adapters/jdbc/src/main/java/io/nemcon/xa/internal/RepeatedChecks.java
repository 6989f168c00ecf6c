package io.nemcon.xa.internal;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Repeats checks of a data source's start in the background while it is in use, because an operator or a failover can
 * change what they have seen. Thread-safe.
 */
public final class RepeatedChecks {

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** While branches are refused, the remedy should take effect soon. */
    private static final long REFUSING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Asks the servers, within a time limit of its own. */
    public interface Check {
        List<Finding> run() throws SQLException;
    }

    private final DatabaseRisks risks;
    private final List<RiskKind> kinds;
    private final Check check;
    private final AtomicBoolean running = new AtomicBoolean();

    /** The details of the refused risks. A risk that the registry blocks would keep branches from reaching this class. */
    private final Map<RiskKind, String> refused = new ConcurrentHashMap<>();

    private volatile long checkedNanos = System.nanoTime();
    private volatile boolean closed;

    /** @param kinds the risks that the check looks for, and that nothing else reports after the start */
    public RepeatedChecks(AdapterSettings settings, Set<RiskKind> kinds, Check check) {
        this.risks = new DatabaseRisks(settings);
        this.kinds = kinds.stream().filter(risks::applies).sorted().toList();
        this.check = check;
    }

    /** Starts the check if it is due, and throws if the latest one has found a risk that is refused. Never waits. */
    public void beforeBranch() throws SQLException {
        long intervalNanos = refused.isEmpty() ? INTERVAL_NANOS : REFUSING_INTERVAL_NANOS;
        if (!kinds.isEmpty()
                && System.nanoTime() - checkedNanos >= intervalNanos
                && running.compareAndSet(false, true)) {
            Connecting.inBackground(this::run);
        }
        for (Map.Entry<RiskKind, String> risk : refused.entrySet()) {
            risks.checkBranch(risk.getKey(), risk.getValue());
        }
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
            refused.remove(kind);
            risks.withdraw(kind);
        } else if (found.verdict() == Finding.Verdict.SKIPPED) {
            if (refused.remove(kind) != null) { // For example, the second writable server has been shut down.
                risks.withdraw(kind);
            }
            risks.notChecked(kind, found.words());
        } else if (risks.refusalOf(kind, found.wordsAndFix()).isPresent()) {
            refused.put(kind, found.wordsAndFix());
        }
    }
}
