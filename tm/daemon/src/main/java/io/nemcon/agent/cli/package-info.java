/**
 * The standalone agent: {@code nemcon agent}, a process that does nothing but recover databases.
 *
 * <p>May import: {@code core}, {@code node}, {@code client}, {@code agent}, {@code wire}, {@code
 * server.config}, {@code cli.http} and what answers there, {@code cli.group} for
 * its JSON. Start reading at {@link
 * io.nemcon.agent.cli.AgentCommand}.
 */
@NullMarked
package io.nemcon.agent.cli;

import org.jspecify.annotations.NullMarked;
