/** Reads the lock waits of database servers, for the detection of deadlocks that span several of them. */
@NullMarked
package io.nemcon.xa.waits;

import org.jspecify.annotations.NullMarked;
