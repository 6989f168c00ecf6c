package io.nemcon.torture.indoubt;

import io.nemcon.harness.database.BankLogin;
import java.time.Duration;
import java.util.List;

/**
 * The configuration that the app gets at its start. Immutable.
 *
 * @param name name of its session
 * @param endpoints of the coordinator nodes, {@code host:port}, comma-separated
 * @param branches number of branches in both databases together
 * @param sessionTtl how long the group waits for the app if it is silent and its connection does not break
 */
public record InDoubtConfig(
        String name, String endpoints, BankLogin first, BankLogin second, int branches, Duration sessionTtl) {

    private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

    /** Creates the configuration of an app with the usual patience. */
    public InDoubtConfig(String name, String endpoints, List<BankLogin> logins, int branches) {
        this(name, endpoints, logins.get(0), logins.get(1), branches, DEFAULT_TTL);
    }

    /** Returns the number of transactions. A single branch is one in the first database. */
    public int transactions() {
        return Math.max(1, branches / 2);
    }
}
