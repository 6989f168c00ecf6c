package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Locks that one request asked for: all of them are granted, or none.
 *
 * <pre>
 * WAITING     no token yet
 * HELD        by its session, or by its transaction
 * COMMITTING  kept for transactions that rely on it, whatever becomes of its session: they are decided and unfinished,
 *             or their work may be seen before they are decided
 * RESERVED    lost with its session, and kept from others for a while
 * </pre>
 *
 * <p>A claim is <i>lost</i> when nobody may rely on it any more: its session ended, gave it up, or had it taken away;
 * or its transaction is decided.
 */
final class LedgerClaim {

    final SessionId session;

    /** Number of the request that made it. */
    final long number;

    final long thread;

    /** Sequence of the session's own transaction that it belongs to; otherwise 0. */
    final long sequence;

    /** The transaction of another session that it belongs to, and that its session has joined; otherwise null. */
    final @Nullable Gtrid joined;

    final List<LockWant> wants;

    /** How long it is reserved after its session has expired; 0 once the session has ended in another way. */
    int delayMs;

    final String note;

    /** Its place in queues. */
    final long ticket;

    final long askedMs;

    /** One bit for each want: whether the thread has that lock already, and so goes before the others. */
    long upgrades;

    /** Fencing token; 0 while it waits. */
    long token;

    long grantedMs;
    boolean lost;

    /** End of the reservation; 0 if there is none. */
    long reservedUntilMs;

    /** End of the minimum time, until which it is reserved however its session ends; 0 if there is none. */
    long minimumUntilMs;

    /** Transactions that it is kept for: they may rely on it, and are not finished. */
    final List<Gtrid> committing = new ArrayList<>(1);

    /** Shortcuts for searches, not part of the state: the claims of its thread, and the lock if it wants only one. */
    @Nullable
    ThreadClaims ofThread;

    @Nullable
    Lock onlyLock;

    LedgerClaim(SessionId session, long number, LockCommand.Acquire asked, long ticket, long askedMs) {
        this(session, number, asked, null, ticket, askedMs);
    }

    LedgerClaim(
            SessionId session,
            long number,
            LockCommand.Acquire asked,
            @Nullable Gtrid joined,
            long ticket,
            long askedMs) {
        this.joined = joined;
        this.session = session;
        this.number = number;
        this.thread = asked.thread();
        this.sequence = asked.sequence();
        this.wants = asked.wants();
        this.delayMs = asked.delayMs();
        this.note = asked.note();
        this.ticket = ticket;
        this.askedMs = askedMs;
    }

    long bytes() {
        return Footprint.ofClaim(wants, note);
    }

    /** Returns the request that made it, for snapshots. */
    LockCommand.Acquire asked() {
        return new LockCommand.Acquire(thread, sequence, wants, true, delayMs, note);
    }

    /** Returns the end of a reservation whose delay begins at that time. */
    long reservationEndMs(long nowMs) {
        return Math.max(nowMs + delayMs, minimumUntilMs);
    }

    ClaimState state() {
        if (token == 0) {
            return ClaimState.WAITING;
        }
        if (!committing.isEmpty()) {
            return ClaimState.COMMITTING;
        }
        return lost ? ClaimState.RESERVED : ClaimState.HELD;
    }

    /**
     * Whether the other claim may have the same locks while this one is held. That is so within a thread for claims of
     * its session, and for claims of one transaction. The claims of a transaction are in the way of another transaction
     * of the thread, and of the session, which would outlive it.
     */
    boolean isOpenTo(LedgerClaim other) {
        return !lost
                && session.equals(other.session)
                && thread == other.thread
                && Objects.equals(joined, other.joined)
                && (sequence == 0 || sequence == other.sequence);
    }

    void hashInto(StateHash hash) {
        hash.add(session.index()).add(number).add(thread).add(sequence);
        if (joined != null) {
            hash.add(joined.session().index()).add(joined.sequence());
        }
        for (LockWant want : wants) {
            hash.add(want.lock().value()).add(want.permits()).add(want.capacity());
        }
        hash.add(delayMs).add(note).add(ticket).add(askedMs).add(upgrades);
        hash.add(token).add(grantedMs).add(lost ? 1 : 0).add(reservedUntilMs).add(committing.size());
        if (minimumUntilMs != 0) {
            hash.add(minimumUntilMs);
        }
        for (Gtrid gtrid : committing) {
            hash.add(gtrid.session().index()).add(gtrid.sequence());
        }
    }
}
