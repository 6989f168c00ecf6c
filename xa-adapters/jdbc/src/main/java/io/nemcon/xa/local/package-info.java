/**
 * Any JDBC database in local mode: it can't prepare, and its own commit decides the transaction.
 *
 * <p>May import: {@code spi}, {@code decision}, {@code twophase}, {@code handle}, {@code failover}, {@code waits},
 * {@code client.branch}, {@code agent}, {@code core}. Start reading at {@link io.nemcon.xa.local.LocalDatabase}.
 */
@NullMarked
package io.nemcon.xa.local;

import org.jspecify.annotations.NullMarked;
