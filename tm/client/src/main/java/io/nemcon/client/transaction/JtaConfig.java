package io.nemcon.client.transaction;

import java.time.Duration;

/**
 * The configuration of this process's transactions. Immutable.
 *
 * @param name the client's name, used in thread names
 * @param timeout the default transaction timeout
 * @param branchesMax the most branches in one transaction
 * @param threadsMax the most threads that prepare, commit or roll back branches in parallel
 * @param backgroundTransactionsMax the most transactions that wait to be resolved in the background, and the most that
 *     are joined at a time
 * @param lastResourceCommit whether last resource commit is used where it is possible
 * @param embeddedLedger whether the decision log is on this process's own disk, so that a decision needs no round trip
 */
public record JtaConfig(
        String name,
        Duration timeout,
        int branchesMax,
        int threadsMax,
        int backgroundTransactionsMax,
        boolean lastResourceCommit,
        boolean embeddedLedger) {}
