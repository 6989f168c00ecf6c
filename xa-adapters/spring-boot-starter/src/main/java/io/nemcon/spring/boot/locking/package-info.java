/**
 * Offers Nemcon's locks through {@link io.nemcon.spring.boot.lock.TransactionLock}, ShedLock and Spring Integration.
 * Start reading at {@link io.nemcon.spring.boot.locking.TransactionLockPostProcessor}. {@code JobScheduler} runs the
 * methods with {@link io.nemcon.spring.boot.lock.ScheduledOnce}.
 */
@NullMarked
package io.nemcon.spring.boot.locking;

import org.jspecify.annotations.NullMarked;
