/** The annotation {@link io.nemcon.spring.boot.lock.TransactionLock}, which takes a lock that a commit depends on. */
@NullMarked
package io.nemcon.spring.boot.lock;

import org.jspecify.annotations.NullMarked;
