package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Topics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Locks and elections, as {@link JsonText} writes them. */
public final class LockJson {
    private LockJson() {}

    public record Locks(List<Lock> locks, @Inline Page.More more) {}

    public record Lock(
            @Doc("Its name.") String lock,

            @Doc("For a semaphore: how many permits it has.") @Nullable
            Integer permits,

            int holderCount,
            @Doc("The first 16 holders.") List<Claimant> holders,
            int waiterCount,
            @Doc("The first 16 waiters.") List<Claimant> waiters,

            @Doc("The highest fencing token of the listed holders, which a release has to name; null without holders.")
            @Nullable
            String releaseToken) {
        public static Lock of(LockInfo lock) {
            return new Lock(
                    lock.lock().value(),
                    lock.capacity() == LockWant.WHOLE ? null : lock.capacity(),
                    lock.holderCount(),
                    lock.holders().stream().map(Claimant::of).toList(),
                    lock.waiterCount(),
                    lock.waiters().stream().map(Claimant::of).toList(),
                    lock.holders().isEmpty() ? null : String.valueOf(LockJson.releaseToken(lock)));
        }
    }

    public record Claimant(
            String session,
            String name,
            ClaimState state,
            boolean alone,
            int permits,

            @Doc("Sequence number of the transaction that requested the lock; 0 for none.")
            long transaction,

            @Doc("Fencing token; 0 while it waits.") long token,

            @Doc("Time since the lock was granted, or since the wait began.")
            long ageMs,

            @Doc("How long the session survives without a heartbeat.")
            int leaseMs,

            @Nullable String note) {
        static Claimant of(LockAnswer.Claimant one) {
            boolean alone = one.permits() == LockWant.WHOLE;
            return new Claimant(
                    one.session().toString(),
                    one.name(),
                    one.state(),
                    alone,
                    alone ? 1 : one.permits(),
                    one.sequence(),
                    one.token(),
                    one.ageMs(),
                    one.ttlMs(),
                    JsonText.nullIfEmpty(one.note()));
        }
    }

    public record Elections(
            List<Election> elections, @Inline Page.More more) {}

    public record Election(
            String election,
            @Nullable String leader,
            @Nullable String address,
            long term,
            int candidates) {
        static Election of(LockInfo lock) {
            LockAnswer.Claimant leader = LockJson.leader(lock);
            return leader == null
                    ? new Election(LockJson.election(lock), null, null, 0, lock.waiterCount())
                    : new Election(
                            LockJson.election(lock), leader.name(), leader.note(), leader.token(), lock.waiterCount());
        }
    }

    /** See {@link Lock#releaseToken}; 0 without holders. */
    public static long releaseToken(LockInfo lock) {
        return lock.holders().stream()
                .mapToLong(LockAnswer.Claimant::token)
                .max()
                .orElse(0);
    }

    /** Returns who leads; null if nobody does. */
    public static LockAnswer.@Nullable Claimant leader(LockInfo election) {
        return election.holders().isEmpty() ? null : election.holders().get(0);
    }

    /** Returns the election's name: a lock for one holder whose name begins with {@link Topics#ELECTIONS} is one. */
    public static String election(LockInfo lock) {
        return lock.lock().value().substring(Topics.ELECTIONS.length());
    }
}
