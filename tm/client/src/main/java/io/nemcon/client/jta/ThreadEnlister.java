package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.session.Deciders;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Enlists adapters' work in the calling thread's transaction. Thread-safe. */
record ThreadEnlister(ThreadTransactions threads, boolean databasesDecide, Deciders deciders) implements Enlister {

    @Override
    public @Nullable Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        NemconTransaction own = threads.current();
        String refusal = own == null ? threads.refusalOfWork() : null;
        if (refusal != null) {
            throw new SQLException(refusal, "25000");
        }
        return own == null ? null : own.enlist(resource, factory);
    }

    @Override
    public boolean inTransaction() {
        return threads.current() != null;
    }

    @Override
    public void closed(ResourceName resource) {
        deciders.closed(resource);
    }
}
