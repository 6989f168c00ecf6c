package io.nemcon.core.protocol;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import java.util.List;

/**
 * A session's request about locks. A session holds or waits for <i>claims</i>: all locks of a claim are granted in one
 * entry, or none. A claim has the number of the request that made it.
 */
public sealed interface LockCommand extends SessionCommand {

    /**
     * Claims locks. Needs a request number: a copy that comes late must not take the locks once more.
     *
     * @param thread the claiming thread, as the session counts its threads: its own claims are not in its way, and a
     *     deadlock between threads is refused
     * @param sequence of the session's transaction that the claim belongs to; 0 if it belongs to the session
     * @param waits whether it is queued if it can't be granted now
     * @param delayMs how long nobody gets the locks after the session has expired
     * @param note shown to others who ask for the holder, such as its address
     */
    record Acquire(long thread, long sequence, List<LockWant> wants, boolean waits, int delayMs, String note)
            implements LockCommand {

        /** Locks in one request. */
        public static final int LOCKS_MAX = 64;

        /** Characters in the note of a lock request. */
        public static final int NOTE_LENGTH_MAX = 1_000;
        /** Time for which a lock stays blocked after the death of its holder, in milliseconds. */
        public static final int DELAY_MS_MAX = 3_600_000;

        public Acquire {
            wants = List.copyOf(wants);
            if (wants.isEmpty() || wants.size() > LOCKS_MAX) {
                throw new IllegalArgumentException("a lock request names " + wants.size()
                        + " locks, but must name at least one, and limit locksPerClaimMax is " + LOCKS_MAX);
            }
            if (wants.stream().map(LockWant::lock).distinct().count() < wants.size()) {
                throw new IllegalArgumentException("a lock request names a lock twice: " + wants);
            }
            if (note.length() > NOTE_LENGTH_MAX || delayMs < 0 || delayMs > DELAY_MS_MAX) {
                throw new IllegalArgumentException("a lock request may have a note of " + NOTE_LENGTH_MAX
                        + " characters and a delay of " + Durations.exact(DELAY_MS_MAX) + " at most, but has "
                        + Plurals.count(note.length(), "character") + " and " + Durations.exact(delayMs));
            }
        }
    }

    /**
     * Claims locks for a transaction that the sender has joined. They are lost and kept as the owner's own locks are.
     * The ledger knows them, so their tokens need not travel with the votes. Needs a request number.
     *
     * @param acquire has no sequence and no delay. Its thread stands for the sender's whole part in the transaction
     */
    record AcquireJoined(Gtrid gtrid, Acquire acquire) implements LockCommand {
        public AcquireJoined {
            if (acquire.sequence() != 0 || acquire.delayMs() != 0) {
                throw new IllegalArgumentException(
                        "a lock request for the joined tx " + gtrid + " must have neither a sequence nor a delay");
            }
        }
    }

    /** Gives up claims, held or waiting. Unknown ones are ignored. */
    record Release(List<Long> claims) implements LockCommand {

        /** Lock requests that one command releases. */
        public static final int CLAIMS_MAX = 1_000;

        public Release {
            claims = List.copyOf(claims);
        }
    }

    /**
     * Gives a held claim a minimum time: if its session ends earlier, for whatever reason, nobody gets the locks until
     * that time is over. A release still frees them at once. A repeat changes nothing.
     *
     * @param minimumMs counted from the grant
     */
    record Reserve(long claim, long minimumMs) implements LockCommand {

        /** Minimum time of a claim, in milliseconds: 31 days. */
        public static final long MINIMUM_MS_MAX = 31 * 86_400_000L;

        public Reserve {
            if (minimumMs < 0 || minimumMs > MINIMUM_MS_MAX) {
                throw new IllegalArgumentException("the minimum time of a lock must be between 0 and " + MINIMUM_MS_MAX
                        + " ms, but is " + minimumMs + " ms");
            }
        }
    }

    /** Asks the holders of a lock to give it up soon. They are told, and nothing else happens. */
    record AskBack(LockName lock) implements LockCommand {}

    /**
     * Announces branches whose work others see once they are prepared, before the transaction is decided. Sent before
     * the prepare. From then on the locks that the transaction relies on are kept until it is decided and, if it is
     * aborted, until each of these branches is reported undone. A repeat adds nothing. Answered with the outcome if the
     * transaction is decided.
     *
     * <p>Without branches it announces that a last resource is about to commit under these locks. They are then kept
     * like the transaction's own after {@link DeciderCommand.KeepsLocks}, which the owner must have sent before.
     *
     * @param branches of the session that sends it
     * @param tokens of the locks that the transaction relies on; empty from a joined session, which does not know them
     */
    record Announce(Gtrid gtrid, List<DecidedBranch> branches, List<Long> tokens) implements LockCommand {
        public Announce {
            branches = List.copyOf(branches);
            tokens = List.copyOf(tokens);
        }
    }
}
