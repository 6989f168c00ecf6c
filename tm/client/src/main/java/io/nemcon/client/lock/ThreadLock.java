package io.nemcon.client.lock;

import io.nemcon.client.lock.ThreadHolds.Hold;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.protocol.LockWant;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A {@link DistributedLock} by claims of the group. Reentrant: a second {@code lock()} sends nothing. */
final class ThreadLock implements DistributedLock {

    private static final long EVER_NANOS = Long.MAX_VALUE / 4;

    /** Timeout of a request that the group answers at once. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Claiming claiming;
    private final ThreadHolds holds;
    private final List<LockWant> wants;
    private final Duration delay;
    private final String note;

    ThreadLock(Claiming claiming, ThreadHolds holds, List<LockWant> wants, Duration delay, String note) {
        this.claiming = claiming;
        this.holds = holds;
        this.wants = wants;
        this.delay = delay;
        this.note = note;
        claiming.acquire(1, wants, true, delay, note); // checks the arguments now, not when it is locked
    }

    @Override
    public void lock() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    lockInterruptibly();
                    return;
                } catch (InterruptedException later) {
                    // the place in the queue is lost; Lock.lock() shows an interrupt only when it returns
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        while (!acquire(true, EVER_NANOS)) {
            // times out only after decades
        }
    }

    @Override
    public boolean tryLock() {
        try {
            return acquire(false, ANSWER_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return time <= 0 ? acquire(false, ANSWER_NANOS) : acquire(true, unit.toNanos(time));
    }

    private boolean acquire(boolean waits, long nanos) throws InterruptedException {
        Hold hold = holds.find(wants);
        if (hold != null) {
            if (!hold.claim.isHeld()) {
                throw lost();
            }
            hold.count++;
            return true;
        }
        Grant kept = holds.takeBack(claim -> claim.acquire().wants().equals(wants));
        if (kept != null) {
            holds.add(wants, new Hold(kept, false));
            return true;
        }
        holds.checkBeforeThreadLock(wants);
        long thread = holds.thread();
        LockClaim claim = claiming.await(
                wants,
                () -> holds.requested(claiming.claim(claiming.acquire(thread, wants, waits, delay, note))),
                nanos);
        if (claim == null) {
            return false;
        }
        holds.granted(claim);
        holds.add(wants, new Hold(new Grant(claim), false));
        return true;
    }

    @Override
    public void unlock() {
        Hold hold = own();
        if (--hold.count > 0) {
            return;
        }
        holds.remove(wants);
        boolean confirmed = claiming.confirm(hold.claim);
        boolean knownLost = !hold.claim.isHeld();
        holds.giveBack(hold.grant);
        if (knownLost) {
            throw lost();
        }
        if (!confirmed) {
            throw new LockLostException(Claiming.names(wants)
                    + " may have been lost while this thread held it: the group has not acknowledged this process's"
                    + " heartbeats for so long that its session may have expired; another thread or process may have"
                    + " held the lock since");
        }
    }

    private LockLostException lost() {
        return new LockLostException(
                Claiming.names(wants) + " was lost while this thread held it: its session ended, or an operator"
                        + " released it; another thread or process may have held it since");
    }

    private Hold own() {
        Hold hold = holds.find(wants);
        if (hold == null) {
            throw new IllegalMonitorStateException(holds.notHeld(wants));
        }
        return hold;
    }

    @Override
    public long token() {
        Hold hold = own();
        hold.holderChecks = true;
        return hold.claim.token();
    }

    @Override
    public boolean isValid(Duration atLeast) {
        Hold hold = holds.find(wants);
        if (hold == null) {
            return false;
        }
        hold.holderChecks = true;
        return hold.claim.leftNanos(claiming.nanoTime()) >= Math.max(1, atLeast.toNanos());
    }

    @Override
    public boolean isHeldByCurrentThread() {
        Hold hold = holds.find(wants);
        return hold != null && hold.claim.isHeld();
    }

    @Override
    public void onNews(Runnable lost, Runnable askedBack) {
        LockClaim claim = own().claim;
        claim.onAskedBack(askedBack);
        claim.onLost(lost);
    }

    @Override
    public String toString() {
        return Claiming.names(wants);
    }
}
