package io.nemcon.demo.sample.stage;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.harness.database.BankLogin;
import java.time.Duration;

/**
 * The configuration that a process of a sample gets at its start. Immutable.
 *
 * @param name of the process's session
 * @param endpoints of the coordinator nodes, {@code host:port}, comma-separated
 * @param login for its database
 * @param callees addresses of the services that it calls, comma-separated; empty if it calls none
 */
public record SampleConfig(String name, String endpoints, BankLogin login, String callees) {

    /** Long, since a sample stops processes in the middle of a transaction. */
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(2);

    /** @param sessionTtl a process that is silent for longer loses its session, and with it its locks */
    public Nemcon connect(Duration sessionTtl) {
        return Nemcon.open(NemconConfig.group(endpoints)
                .name(name)
                .sessionTtl(sessionTtl)
                .transactionTimeout(TRANSACTION_TIMEOUT));
    }
}
