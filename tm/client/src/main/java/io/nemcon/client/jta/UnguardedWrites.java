package io.nemcon.client.jta;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.risk.RiskKind;
import java.sql.SQLException;

/** Finds writes outside transactions that would go through even if their thread had lost its lock. Thread-safe. */
record UnguardedWrites(ThreadHolds locks, RiskRegistry risks) implements WriteChecks.OutsideTransaction {

    @Override
    public void beforeWrite(String resource) throws SQLException {
        String lock = locks.lockWithoutPrecautions();
        if (lock != null) {
            risks.checkStatement(
                    RiskKind.UNGUARDED_WRITE, resource, "A thread writes to " + resource + " under " + lock);
        }
    }
}
