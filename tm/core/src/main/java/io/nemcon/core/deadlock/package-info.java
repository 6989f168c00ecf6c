/**
 * Finds deadlocks that span databases, services and the group's locks. Processes report their transactions that wait,
 * and the leader joins the reports in memory. Nothing here is replicated, and no outcome depends on it: a victim is
 * rolled back by its own process. Start reading at {@link io.nemcon.core.deadlock.WaitGraph}.
 */
@NullMarked
package io.nemcon.core.deadlock;

import org.jspecify.annotations.NullMarked;
