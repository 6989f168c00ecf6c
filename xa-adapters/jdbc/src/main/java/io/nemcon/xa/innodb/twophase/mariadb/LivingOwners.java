package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.core.id.BranchId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Leaves branches to their owners for a while, if those are alive and still connected. Others can end a branch only
 * once its connection has ended, and while the group changes its leader an owner may hear later of a decision than an
 * agent. Waiting costs nothing for owners that are gone: they have no connection, or none that the group waits for. Not
 * thread-safe.
 */
final class LivingOwners {

    /** As long as the group waits for proof that only a living owner can give. */
    private static final long LEFT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoTime;
    private final Map<BranchId, Long> leftSinceNanos = new HashMap<>();

    /** @param nanoTime a clock like {@link System#nanoTime} */
    LivingOwners(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Called when an agent is about to end this branch. Returns whether it is still left to its owner. */
    boolean keeps(BranchId branch) {
        long nowNanos = nanoTime.getAsLong();
        return nowNanos - leftSinceNanos.computeIfAbsent(branch, first -> nowNanos) < LEFT_NANOS;
    }

    /** Forgets branches that are not prepared any more. */
    void retain(Collection<BranchId> prepared) {
        leftSinceNanos.keySet().retainAll(prepared);
    }
}
