/**
 * Offers Nemcon's locks through {@link io.nemcon.spring.boot.lock.TransactionLock}, ShedLock and Spring Integration.
 * Start reading at {@link io.nemcon.spring.boot.locking.TransactionLockPostProcessor}. {@code JobScheduler} runs the
 * methods with {@link io.nemcon.spring.boot.lock.ScheduledOnce}. {@code FreshReads} keeps the caches of MyBatis and JPA
 * from answering with what was read before a lock.
 */
@NullMarked
package io.nemcon.spring.boot.locking;

import org.jspecify.annotations.NullMarked;
