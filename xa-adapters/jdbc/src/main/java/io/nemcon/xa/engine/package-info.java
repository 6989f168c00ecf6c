/**
 * The commit engine, which is the same for every database: the state machine of a branch, the resolution of commands
 * whose answer was lost, and the agent's connection for recovery. It knows no SQL and takes time from a {@code Host},
 * so the simulation runs it too.
 *
 * <p>A database supplies a {@link io.nemcon.xa.engine.LocalTransaction} with up to three ports: for two-phase commit,
 * for last resource commit and for an undo log.
 *
 * <p>May import: {@code core}, {@code node.host}, {@code client.branch}, {@code agent}, {@code xa.spi}. Start reading
 * at {@link io.nemcon.xa.engine.BranchStateMachine}.
 */
@NullMarked
package io.nemcon.xa.engine;

import org.jspecify.annotations.NullMarked;
