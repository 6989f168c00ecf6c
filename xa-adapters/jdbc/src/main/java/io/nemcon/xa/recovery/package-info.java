/**
 * Recovers the branches of every mode in a database, whichever mode its agent is configured with. Each database's
 * package supplies a {@link io.nemcon.xa.recovery.RecoveryDialect}.
 *
 * <p>May import: {@code core}, {@code agent}, {@code xa.spi}, {@code xa.engine}, {@code xa.decision},
 * {@code xa.failover}. Start reading at {@link io.nemcon.xa.recovery.AllModesRecovery}.
 */
@NullMarked
package io.nemcon.xa.recovery;

import org.jspecify.annotations.NullMarked;
