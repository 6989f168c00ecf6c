package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.database.BankLogin;

/**
 * The configuration of a {@link BesideApp}. Immutable.
 *
 * @param nodes of the group, {@code host:port}, comma-separated
 * @param beside what takes part beside the first database
 * @param first the database that has the orders
 * @param second another one, for outboxes and called services
 * @param other where the process beside the databases is; for services the port of the other app
 * @param port on which it is called by the other app; 0 if it is not
 */
public record BesideConfig(
        String name,
        String nodes,
        DecidedBy decidedBy,
        Beside beside,
        BankLogin first,
        BankLogin second,
        String other,
        int port) {}
