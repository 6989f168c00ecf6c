/**
 * The records that the apps of a torture run write: each transaction before its end is requested, and its outcome after
 * that.
 *
 * <p>May import {@code io.nemcon.core.id} and {@code harness}, nothing else of Nemcon: a check must not
 * depend on what it checks. Start reading at {@link io.nemcon.torture.history.HistoryFile}.
 */
@NullMarked
package io.nemcon.torture.history;

import org.jspecify.annotations.NullMarked;
