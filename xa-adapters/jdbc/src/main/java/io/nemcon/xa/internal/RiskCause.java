package io.nemcon.xa.internal;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.spi.AdapterSettings;

/**
 * One of several causes that a database's risk can have. Only the first one is listed, so a cause that ends withdraws
 * only its own report, and one that lasts repeats its report. Thread-safe.
 */
public final class RiskCause {

    private final DatabaseRisks risks;
    private final RiskKind kind;

    /** Empty while this cause does not exist. */
    private volatile String detail = "";

    public RiskCause(AdapterSettings settings, RiskKind kind) {
        this.risks = new DatabaseRisks(settings);
        this.kind = kind;
    }

    /** See {@link DatabaseRisks#report(RiskKind, String)}. The first detail stays until the cause ends. */
    public synchronized void report(String found) {
        if (detail.isEmpty()) {
            detail = found;
        }
        risks.report(kind, detail);
    }

    /** Reports it again if it exists, because another cause may have been withdrawn. Cheap. */
    public void repeat() {
        String known = detail;
        if (!known.isEmpty()) {
            risks.report(kind, known);
        }
    }

    public synchronized void withdraw() {
        if (!detail.isEmpty()) {
            risks.withdraw(kind, detail);
            detail = "";
        }
    }
}
