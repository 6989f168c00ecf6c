/**
 * Has database servers end the transactions of clients that have vanished or are frozen, which releases their row locks.
 * Start reading at {@link io.nemcon.xa.timeouts.ServerTimeouts}.
 */
@NullMarked
package io.nemcon.xa.timeouts;

import org.jspecify.annotations.NullMarked;
