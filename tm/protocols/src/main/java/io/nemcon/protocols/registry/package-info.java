/**
 * What the ports for Eureka's and Consul's clients share. Each node answers reads from its {@link
 * io.nemcon.protocols.registry.RegistryView}, and forwards writes and heartbeats to the leader's {@link
 * io.nemcon.protocols.registry.Registrars}. Leases are kept in the leader's memory, and only changes are logged.
 */
@NullMarked
package io.nemcon.protocols.registry;

import org.jspecify.annotations.NullMarked;
