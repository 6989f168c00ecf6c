package io.nemcon.client.jta;

import java.time.Duration;

/**
 * Configuration of this process's transactions. Immutable.
 *
 * @param name name of the client, for the names of threads
 * @param timeout default timeout of a transaction
 * @param branchesMax limit of branches of one transaction
 * @param threadsMax limit of threads that end branches in parallel
 * @param resolvingMax limit of transactions that wait to be resolved in the background
 * @param databasesDecide whether one of a transaction's databases may decide it, where that is possible
 * @param embeddedLedger whether the ledger is on this process's own disk, so that it decides without a round trip
 */
public record JtaConfig(
        String name,
        Duration timeout,
        int branchesMax,
        int threadsMax,
        int resolvingMax,
        boolean databasesDecide,
        boolean embeddedLedger) {

    /** Configuration for a ledger that is not on this process's own disk. */
    public JtaConfig(
            String name, Duration timeout, int branchesMax, int threadsMax, int resolvingMax, boolean databasesDecide) {
        this(name, timeout, branchesMax, threadsMax, resolvingMax, databasesDecide, false);
    }

    /** Configuration in which the group decides each transaction. */
    public JtaConfig(String name, Duration timeout, int branchesMax, int threadsMax, int resolvingMax) {
        this(name, timeout, branchesMax, threadsMax, resolvingMax, false);
    }
}
