package io.nemcon.client.session;

import io.nemcon.client.metrics.Answered;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A claim of this process on locks: all of them are granted, or none. It belongs to the session that it was made under,
 * and is lost with it. Thread-safe.
 *
 * <p>Grant, loss and release may be heard of by several threads at once, in any order. If a claim was granted and is
 * lost, its listener is called once. A claim that is lost is never granted after that.
 */
public final class LockClaim extends NumberWindow.Slot {

    private final LockClaims claims;
    private final ClientSession session;
    private final LockCommand.Acquire acquire;
    private final LockCommand command;
    private final CompletableFuture<Result> answer = new CompletableFuture<>();
    private final CompletableFuture<Void> removed = new CompletableFuture<>();

    /** Written under this object's monitor, like the next two fields. That is never held while a listener is called. */
    private volatile long token;

    private volatile boolean over;
    private volatile boolean givenUp;

    private volatile boolean queued;

    /** Guarded by this. */
    private @Nullable Runnable onLost;

    private volatile @Nullable Runnable onAskedBack;

    /** Measures how long the claim waits; {@link Answered#NOBODY} once it is answered. */
    private final AtomicReference<Answered> measured = new AtomicReference<>(Answered.NOBODY);

    /** @param command what is sent: that request itself, or a command that contains it */
    LockClaim(LockClaims claims, ClientSession session, LockCommand.Acquire acquire, LockCommand command) {
        this.command = command;
        this.claims = claims;
        this.session = session;
        this.acquire = acquire;
    }

    /**
     * Completes with the final result: {@link Result.LockGranted}, also for a claim that had to wait, or why it was not
     * granted. Completes on a thread that must not block.
     */
    public CompletableFuture<Result> answer() {
        return answer;
    }

    /** Completes when the group has confirmed the release, or has refused or lost the claim. */
    public CompletableFuture<Void> removed() {
        return removed;
    }

    void answeredTo(Answered who) {
        measured.set(who);
    }

    private void measure(String how) {
        measured.getAndSet(Answered.NOBODY).with(how);
    }

    private static String inWord(Result why) {
        return switch (why) {
            case Result.LockTaken _ -> "taken";
            case Result.LockDeadlock _ -> "deadlock";
            case Result.Refused _ -> "refused";
            default -> "lost";
        };
    }

    /** Returns the fencing token; 0 before the grant. It stays the same when the claim is lost. */
    public long token() {
        return token;
    }

    /** Whether the claim was granted and is not known to be lost. */
    public boolean isHeld() {
        return token != 0 && !over && !session.ended();
    }

    /**
     * Returns the time for which the claim is certainly held, whatever this process can't hear; negative if it may be
     * lost.
     */
    public long leftNanos(long nowNanos) {
        return isHeld() ? session.lease().leftNanos(nowNanos) : -1;
    }

    /** Sets the listener that is called once when the claim is lost; at once if it is lost by now. Must not block. */
    public void onLost(Runnable listener) {
        synchronized (this) {
            onLost = listener;
        }
        tellIfLost();
    }

    /** Sets the listener that is called when somebody asks for the lock. Must not block. */
    public void onAskedBack(Runnable listener) {
        onAskedBack = listener;
    }

    /**
     * Releases the claim, held or not. Does not wait for the group, which is told until it has answered. Idempotent.
     */
    public void release() {
        giveUp();
        claims.release(this);
    }

    /**
     * Has the group keep the locks from others until this long after the grant, even if the session ends. The request
     * is repeated until it is answered. Completes on a thread that must not block.
     */
    public CompletableFuture<Result> reserve(long minimumMs) {
        return claims.reserve(this, minimumMs);
    }

    /** The transaction that it belonged to has ended, and the group takes it back by itself. */
    public void endedWithTransaction() {
        giveUp();
        session.claims().remove(number());
    }

    /** Ends the claim on this side. */
    void giveUp() {
        synchronized (this) {
            givenUp = true;
            over = true;
        }
        measure("given up");
    }

    /** Whether this process has released or withdrawn the claim. */
    public boolean isGivenUp() {
        return givenUp;
    }

    ClientSession session() {
        return session;
    }

    LockCommand command() {
        return command;
    }

    public SessionId sessionId() {
        return session.id();
    }

    /** Returns its number among the requests of its session. */
    public long requestNumber() {
        return number();
    }

    /** Whether it is neither answered nor given up. */
    public boolean isWaiting() {
        return !over && !answer.isDone();
    }

    /** Ends the wait because of a deadlock, and withdraws the claim. Does nothing if it is answered already. */
    public void refuseAsVictim(String cycle) {
        Result deadlock = new Result.LockDeadlock(cycle);
        if (answer.complete(deadlock)) {
            measure(inWord(deadlock));
            release();
        }
    }

    /** Returns what the claim asks for. */
    public LockCommand.Acquire acquire() {
        return acquire;
    }

    /** The ledger has the claim in its queue. */
    void queued() {
        queued = true;
    }

    /** Whether the group has answered that the claim has to wait for another holder. */
    public boolean isQueued() {
        return queued;
    }

    void granted(long grantedToken) {
        synchronized (this) {
            if (over) {
                return;
            }
            if (token == 0) {
                token = grantedToken;
            }
        }
        measure("granted");
        answer.complete(new Result.LockGranted(grantedToken));
    }

    /** The claim was not granted, and never will be. */
    void refused(Result why) {
        synchronized (this) {
            over = true;
        }
        removed.complete(null);
        measure(inWord(why));
        answer.complete(why);
    }

    /** The claim is neither held nor waiting any more, though nobody here released it. */
    void lost(Result why) {
        refused(why);
        tellIfLost();
    }

    private void tellIfLost() {
        Runnable listener = null;
        synchronized (this) {
            if (token != 0 && !isHeld() && !givenUp) {
                listener = onLost;
                onLost = null;
            }
        }
        if (listener != null) {
            listener.run();
        }
    }

    void askedBack() {
        Runnable listener = onAskedBack;
        if (listener != null && isHeld()) {
            listener.run();
        }
    }
}
