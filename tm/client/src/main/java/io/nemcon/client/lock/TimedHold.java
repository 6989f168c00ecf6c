package io.nemcon.client.lock;

import io.nemcon.client.lock.ThreadHolds.Hold;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TimedLock}. At its maximum time the claim is released, but the thread keeps its hold, so the group refuses
 * that thread's commits like those of any holder that has lost its lock. Thread-safe.
 */
final class TimedHold implements TimedLock, HeldClaim {

    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A timer's task can't be cancelled, so none is scheduled further ahead than this. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Duration DELAY_MAX = Duration.ofMillis(LockCommand.Acquire.DELAY_MS_MAX);

    private final Claiming claiming;
    private final ThreadHolds holds;
    private final Host.Timer timer;
    private final Hold hold;
    private final long grantedNanos;
    private final long atLeastNanos;
    private final long atMostNanos;

    private volatile boolean closed;

    /** Used by one task of the timer at a time. */
    private boolean keptForMinimum;

    private TimedHold(
            Claiming claiming,
            ThreadHolds holds,
            Host.Timer timer,
            Hold hold,
            long grantedNanos,
            Duration atLeast,
            Duration atMost) {
        this.claiming = claiming;
        this.holds = holds;
        this.timer = timer;
        this.hold = hold;
        this.grantedNanos = grantedNanos;
        this.atLeastNanos = TimeUnit.NANOSECONDS.convert(atLeast);
        this.atMostNanos = TimeUnit.NANOSECONDS.convert(atMost);
    }

    /** Returns null if the lock is taken, even by the calling thread. */
    static @Nullable TimedLock tryLock(
            Claiming claiming, ThreadHolds holds, Host.Timer timer, LockWant want, Duration atLeast, Duration atMost)
            throws InterruptedException {
        List<LockWant> wants = List.of(want);
        if (atLeast.isNegative() || atLeast.compareTo(atMost) > 0) {
            throw new IllegalArgumentException(Claiming.names(wants) + ": the minimum time " + atLeast
                    + " must be between zero and the maximum time " + atMost);
        }
        Hold before = holds.find(wants);
        if (before != null && (!before.timed || before.claim.isHeld())) {
            return null;
        }
        holds.checkBeforeThreadLock(wants);
        long number = claiming.numberOfItsOwn();
        Duration delay = atLeast.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : atLeast;
        LockClaim claim = claiming.await(
                wants, () -> claiming.claim(claiming.acquire(number, wants, false, delay, "")), ANSWER_NANOS);
        if (claim == null) {
            return null;
        }
        long grantedNanos = claiming.nanoTime();
        claiming.reserve(claim, atLeast, ANSWER_NANOS); // before the job begins, so that it outlasts a crash too
        holds.granted(claim);
        if (before != null) { // it has expired; a transaction that was open under it still depends on it
            before.count = 0;
            holds.giveBack(before.grant);
        }
        Hold hold = new Hold(new Grant(claim), true);
        holds.add(wants, hold);
        TimedHold lock = new TimedHold(claiming, holds, timer, hold, grantedNanos, atLeast, atMost);
        lock.start();
        return lock;
    }

    private void start() {
        keptForMinimum = atLeastNanos > 0;
        if (keptForMinimum) {
            hold.grant.retain();
        }
        check();
    }

    private void check() {
        long heldNanos = claiming.nanoTime() - grantedNanos;
        if (heldNanos >= atMostNanos) {
            hold.claim.release();
        } else if (keptForMinimum && heldNanos >= atLeastNanos) {
            keptForMinimum = false;
            hold.grant.releaseRetained();
        }
        if (hold.claim.isHeld()) {
            long dueNanos = keptForMinimum ? atLeastNanos : atMostNanos;
            timer.schedule(this::check, Math.min(dueNanos - heldNanos, CHECK_INTERVAL_NANOS));
        }
    }

    @Override
    public LockClaim claim() {
        return hold.claim;
    }

    @Override
    public long token() {
        return hold.claim.token();
    }

    @Override
    public boolean isValid(Duration atLeast) {
        long nowNanos = claiming.nanoTime();
        long leftNanos = Math.min(hold.claim.leftNanos(nowNanos), atMostNanos - (nowNanos - grantedNanos));
        return !closed && leftNanos >= Math.max(1, atLeast.toNanos());
    }

    @Override
    public void close() {
        List<LockWant> wants = hold.claim.acquire().wants();
        if (holds.find(wants) == hold) {
            hold.count = 0;
            holds.remove(wants);
            holds.giveBack(hold.grant);
        } else if (hold.count > 0) {
            throw new IllegalMonitorStateException(
                    Claiming.names(wants) + " has to be closed by the thread that took it, whose commits depend on it");
        }
        closed = true;
    }
}
