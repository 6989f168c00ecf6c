/**
 * The annotations {@link io.nemcon.spring.boot.lock.TransactionLock}, which takes a lock that a commit depends on, and
 * {@link io.nemcon.spring.boot.lock.ScheduledOnce}, which runs a job under such a lock.
 */
@NullMarked
package io.nemcon.spring.boot.lock;

import org.jspecify.annotations.NullMarked;
