package io.nemcon.spring.boot.locking;

import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.Locks;
import io.nemcon.client.lock.TimedLock;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives ShedLock locks that the commits of a job's thread depend on. Thread-safe. */
record ShedLockProvider(Locks locks) implements LockProvider {

    private static final Logger LOG = LoggerFactory.getLogger(ShedLockProvider.class);

    /** @throws LockException if the group refuses the lock or can't be reached */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration job) {
        try {
            TimedLock lock = locks.tryLockFor(job.getName(), job.getLockAtLeastFor(), job.getLockAtMostFor());
            return lock == null ? Optional.empty() : Optional.of(() -> unlock(job, lock));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static void unlock(LockConfiguration job, TimedLock lock) {
        if (!lock.isValid(Duration.ZERO)) {
            LOG.warn(
                    "Job {} may have lost its lock before it ended: it ran for longer than lockAtMostFor ({}), or the"
                            + " group could not be reached. Without the lock its transactions are rolled back",
                    job.getName(),
                    job.getLockAtMostFor());
        }
        lock.close();
    }
}
