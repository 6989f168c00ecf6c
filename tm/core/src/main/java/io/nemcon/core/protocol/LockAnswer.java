package io.nemcon.core.protocol;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** The ledger's answer to a {@link LockQuery}. */
public sealed interface LockAnswer extends Answer {

    /** The state of a claim. */
    enum ClaimState {
        /** No such claim: it was given up or lost, or never made. */
        NONE,
        WAITING,
        HELD,
        /** Held until transactions that rely on it are finished; nobody may begin work under it. */
        COMMITTING,
        /** Kept from others after its session expired, for the delay that it asked for. */
        RESERVED
    }

    /** Answers {@link LockQuery.Claims}: one row for each claim, in the order of the question. */
    record Claims(List<ClaimInfo> claims) implements LockAnswer {
        public Claims {
            claims = List.copyOf(claims);
        }
    }

    /**
     * A claim in an answer.
     *
     * @param token 0 unless it is held
     */
    record ClaimInfo(long claim, ClaimState state, long token) {}

    /**
     * A page of locks.
     *
     * @param more whether further ones come after these
     */
    record Locks(List<LockInfo> locks, boolean more) implements LockAnswer {
        public Locks {
            locks = List.copyOf(locks);
        }
    }

    /**
     * A lock that somebody holds or waits for.
     *
     * @param capacity as in {@link LockWant}
     * @param holders in the order of their grants, at most {@link #CLAIMS_SHOWN_MAX}
     * @param waiters the next one first, at most {@link #CLAIMS_SHOWN_MAX}
     */
    record LockInfo(
            LockName lock,
            int capacity,
            int holderCount,
            List<Claimant> holders,
            int waiterCount,
            List<Claimant> waiters) {

        /** Holders or waiters that a listing shows for one lock. */
        public static final int CLAIMS_SHOWN_MAX = 16;

        public LockInfo {
            holders = List.copyOf(holders);
            waiters = List.copyOf(waiters);
        }
    }

    /**
     * A holder of a lock, or a waiter.
     *
     * @param name of the session
     * @param ttlMs how long the session lives on without being heard of
     * @param sequence of the transaction that the claim belongs to; 0 if it belongs to the session
     * @param permits how much of the lock it has or wants
     * @param ageMs since the grant, or since it began to wait, by the ledger's time
     */
    record Claimant(
            SessionId session,
            String name,
            int ttlMs,
            long claim,
            long sequence,
            ClaimState state,
            int permits,
            long token,
            long ageMs,
            String note) {}
}
