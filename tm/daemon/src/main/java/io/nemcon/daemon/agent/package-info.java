/**
 * The standalone agent: {@code nemcon agent}, a process that does nothing but recover databases.
 *
 * <p>May import: {@code core}, {@code node}, {@code client}, {@code agent}, {@code wire}, {@code
 * server.config}, {@code daemon.http} and what answers there, {@code admin.group} for
 * its JSON. Start reading at {@link
 * io.nemcon.daemon.agent.AgentCommand}.
 */
@NullMarked
package io.nemcon.daemon.agent;

import org.jspecify.annotations.NullMarked;
