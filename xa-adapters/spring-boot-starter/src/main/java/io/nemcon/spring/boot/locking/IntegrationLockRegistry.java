package io.nemcon.spring.boot.locking;

import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockLostException;
import io.nemcon.client.lock.Locks;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Gives Spring Integration locks that the commits of their thread depend on. The client keeps the state of each hold,
 * so there is no cache of locks that would have to expire. Thread-safe.
 */
record IntegrationLockRegistry(Locks locks) implements LockRegistry {

    @Override
    public Lock obtain(Object key) {
        return new ConfirmedLock(locks.lock(key.toString()));
    }

    /**
     * Lets a holder lock again only while it certainly has the lock. Spring Integration's leader checks its leadership
     * in that way, and has to step down when it is cut off from the group, although it cannot hear of its loss.
     */
    record ConfirmedLock(DistributedLock delegate) implements Lock {

        private void refuseIfUncertain() {
            if (delegate.isHeldByCurrentThread() && !delegate.isValid(Duration.ZERO)) {
                throw new LockLostException(
                        delegate + " may have been lost: the group has not confirmed this process's session in time");
            }
        }

        @Override
        public void lock() {
            refuseIfUncertain();
            delegate.lock();
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            refuseIfUncertain();
            delegate.lockInterruptibly();
        }

        @Override
        public boolean tryLock() {
            refuseIfUncertain();
            return delegate.tryLock();
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            refuseIfUncertain();
            return delegate.tryLock(time, unit);
        }

        @Override
        public void unlock() {
            delegate.unlock();
        }

        @Override
        public Condition newCondition() {
            return delegate.newCondition();
        }
    }
}
