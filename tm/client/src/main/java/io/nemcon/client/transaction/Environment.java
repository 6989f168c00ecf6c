package io.nemcon.client.transaction;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.session.Sessions;
import io.nemcon.node.host.Host;
import jakarta.transaction.Transaction;
import java.util.function.Function;

/**
 * Shared dependencies of all transactions of one client.
 *
 * @param jtaFactory creates the object through which applications see a transaction
 */
public record Environment(
        Host host,
        Sessions sessions,
        Workers workers,
        ThreadTransactions threadTransactions,
        ThreadHolds threadLocks,
        Function<GlobalTransaction, Transaction> jtaFactory,
        JtaConfig config,
        MetricSink metrics,
        ServiceIdentity identity,
        boolean inMemoryLedger,
        RiskRegistry risks) {}
