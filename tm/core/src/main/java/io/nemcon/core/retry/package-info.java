/**
 * Computes the pauses between attempts, in the same way in all modules. The caller supplies the random numbers, and waits.
 *
 * <p>Imports nothing of the project. Start reading at {@link io.nemcon.core.retry.Backoff}.
 */
@NullMarked
package io.nemcon.core.retry;

import org.jspecify.annotations.NullMarked;
