package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.session.Deciders;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.ThreadTransactions;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Enlists adapters' work in the calling thread's transaction. Thread-safe. */
record ThreadEnlister(
        ThreadTransactions threadTransactions,
        boolean databasesDecide,
        Deciders lastResources,
        RiskRegistry risks,
        ThreadHolds locks,
        GuardingTransactions guarding)
        implements Enlister {

    @Override
    public @Nullable Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        GlobalTransaction current = threadTransactions.current();
        String refusal = current == null ? threadTransactions.workRefusalReason() : null;
        if (refusal != null) {
            throw new SQLException(refusal, "25000");
        }
        return current == null ? null : current.work().enlist(resource, factory);
    }

    @Override
    public boolean inTransaction() {
        return threadTransactions.current() != null;
    }

    @Override
    public void beforeUnenlistedWrite(String resource) throws SQLException {
        GlobalTransaction current = threadTransactions.current();
        if (current == null || current.isCompleted() || risks.writes().sparesOnlyDatabase()) {
            risks.writes().beforeWriteOutsideTransaction(resource);
            return;
        }
        try {
            risks.checkStatement(
                    RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                    resource,
                    "A connection to " + resource
                            + " writes outside of its thread's transaction, because it was taken before that began, so the write would survive a rollback");
            risks.writes().beforeWriteOutsideTransaction(resource);
        } catch (SQLException refused) {
            current.work().onRefusedWrite(refused);
            throw refused;
        }
    }

    @Override
    public @Nullable String lockThatNeedsGuard() {
        return locks.lockWithoutPrecautions();
    }

    @Override
    public @Nullable Object runGuarded(Write write) throws SQLException {
        return guarding.run(write);
    }

    @Override
    public void closed(ResourceName resource) {
        lastResources.closed(resource);
        risks.resourceClosed(resource.value());
    }
}
