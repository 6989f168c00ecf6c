package io.nemcon.client.transaction;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branches of one transaction. New branches are accepted until the commit or rollback freezes the list.
 * Thread-safe. No lock is held while a branch is opened, because that calls a database.
 */
public final class BranchList {

    private final Host host;
    private final Gtrid gtrid;
    private final BranchNumbers numbers;
    private final int branchesMax;
    private final TransactionMetrics metrics;

    /** Immutable, and replaced when a branch is added, so that reading it takes neither a lock nor a copy. */
    private volatile List<Enlistment> branches = List.of();

    /** The keys of the branches that threads are opening at the moment. */
    private final List<Object> keysBeingOpened = new ArrayList<>(1);

    /** Completes when an attempt to open a branch succeeds or fails; null while no thread waits. Guarded by this. */
    private @Nullable CompletableFuture<Void> openAttemptDone;

    /** Why no more branches are accepted; null while they are. */
    private @Nullable String freezeReason;

    /**
     * Whether other processes may take part in the transaction, which rules out last resource commit. Guarded by this.
     */
    private boolean spansServices;

    /** A branch that is being opened, which may wait for a pooled connection. */
    record Opening(ResourceName resource, BranchFactory factory) {}

    /** The latest attempt to open a branch while it lasts; otherwise null. */
    private volatile @Nullable Opening opening;

    /** The last branch of each resource that has ended before the transaction. Guarded by this. */
    private Map<Long, Enlistment> endedEarlyByResourceHash = Map.of();

    BranchList(Host host, BranchNumbers numbers, int branchesMax, TransactionMetrics metrics) {
        this.host = host;
        this.gtrid = numbers.gtrid();
        this.numbers = numbers;
        this.branchesMax = branchesMax;
        this.metrics = metrics;
    }

    /**
     * Returns the branch with this key, and opens it if there is none. If the list is frozen while a branch is being
     * opened, that branch is rolled back and released.
     *
     * @param isBroker whether the resource is a message broker, which commits after the databases
     * @throws SQLException if the branch is not accepted, or if the factory fails
     */
    public Enlistment enlist(
            Object key, ResourceName resource, boolean isBroker, BranchFactory factory, BranchContext context)
            throws SQLException {
        BranchId id;
        while (true) {
            CompletableFuture<Void> otherAttempt;
            synchronized (this) {
                if (!keysBeingOpened.contains(key)) {
                    Enlistment existing = find(key);
                    if (existing != null) {
                        return existing;
                    }
                    checkCanAddBranch(resource);
                    // The branch number is consumed even if opening fails, so that an xid is never reused.
                    id = numbers.nextBranchId(resource);
                    keysBeingOpened.add(key);
                    break;
                }
                otherAttempt = openAttemptDone == null ? new CompletableFuture<>() : openAttemptDone;
                openAttemptDone = otherAttempt;
            }
            host.awaitDone(otherAttempt);
        }
        return openAndAdd(isBroker ? id.inBroker() : id, key, resource, factory, context);
    }

    private Enlistment openAndAdd(
            BranchId id, Object key, ResourceName resource, BranchFactory factory, BranchContext context)
            throws SQLException {
        Enlistment enlistment = null;
        Optional<String> refusal = Optional.empty();
        CompletableFuture<Void> waitedFor = null;
        try {
            enlistment = openBranch(id, key, resource, factory, context);
        } finally {
            synchronized (this) {
                keysBeingOpened.remove(key);
                waitedFor = openAttemptDone;
                openAttemptDone = null;
                if (enlistment != null) {
                    refusal = freezeReason != null
                            ? Optional.of(noMoreWorkMessage(freezeReason))
                            : incompatibilityReason(enlistment);
                    if (refusal.isEmpty()) {
                        branches = copyWith(enlistment);
                    }
                }
            }
            if (waitedFor != null) {
                waitedFor.complete(null);
            }
        }
        if (refusal.isPresent()) {
            enlistment.rollback();
            enlistment.release();
            throw new SQLNonTransientException(refusal.get(), "25000");
        }
        return enlistment;
    }

    private List<Enlistment> copyWith(Enlistment added) {
        if (branches.isEmpty()) {
            return List.of(added);
        }
        return Stream.concat(branches.stream(), Stream.of(added)).toList();
    }

    private Enlistment openBranch(
            BranchId id, Object key, ResourceName resource, BranchFactory factory, BranchContext context)
            throws SQLException {
        opening = new Opening(resource, factory);
        try {
            return new Enlistment(host, id.number(), resource, key, factory, factory.open(id, context), metrics);
        } finally {
            opening = null;
        }
    }

    @Nullable
    Opening opening() {
        return opening;
    }

    private String noMoreWorkMessage(String reason) {
        return "tx " + gtrid + " takes no more work: " + reason;
    }

    private void checkCanAddBranch(ResourceName resource) throws SQLException {
        if (freezeReason != null) {
            throw new SQLNonTransientException(noMoreWorkMessage(freezeReason), "25000");
        }
        if (branches.size() + keysBeingOpened.size() >= branchesMax) {
            throw new SQLNonTransientException(
                    "tx " + gtrid + ": limit branchesMax of " + branchesMax + " reached, resource " + resource
                            + " is not enlisted; raise NemconConfig.branchesMax (nemcon.branches-max in Spring Boot) to allow more",
                    "54000");
        }
        if (numbers.isExhausted()) {
            throw new SQLNonTransientException(
                    "tx " + gtrid + ": limit branchNumbersMax of " + BranchNumbers.NUMBERS_MAX + " reached, resource "
                            + resource + " is not enlisted",
                    "54000");
        }
        for (Enlistment existing : branches) {
            if (mustBeOnlyBranch(existing)) {
                throw new SQLNonTransientException(onePhaseConflictMessage(existing, resource.toString()), "25000");
            }
        }
    }

    /** Returns why the new branch cannot share the transaction with the existing ones; empty if it can. */
    private Optional<String> incompatibilityReason(Enlistment added) {
        if (spansServices && !added.branch().twoPhase()) {
            return Optional.of(cannotSpanServicesMessage(added));
        }
        for (Enlistment existing : branches) {
            if (mustBeOnlyBranch(existing)) {
                return Optional.of(onePhaseConflictMessage(existing, added.describe()));
            }
            if (mustBeOnlyBranch(added)) {
                return Optional.of(onePhaseConflictMessage(added, existing.describe()));
            }
            if (!existing.branch().twoPhase() && !added.branch().twoPhase()) {
                return Optional.of("tx " + gtrid + ": neither " + existing.describe() + " nor " + added.describe()
                        + " can be prepared, and a transaction can have only one such branch: use one of them in a"
                        + " mode that can be prepared"
                        + remedyHint(added));
            }
        }
        return Optional.empty();
    }

    private static boolean mustBeOnlyBranch(Enlistment enlistment) {
        return !enlistment.branch().twoPhase() && !enlistment.branch().canDecide();
    }

    static String remedyHint(Enlistment unprepared) {
        return unprepared
                .branch()
                .multiResourceAdvice()
                .map(advice -> "; " + advice)
                .orElse("");
    }

    private String onePhaseConflictMessage(Enlistment onePhase, String other) {
        return "tx " + gtrid + ": " + onePhase.describe() + " can't be prepared, so it can't share a transaction with "
                + other + ": use it alone in a transaction, or in a mode that can be prepared" + remedyHint(onePhase);
    }

    /**
     * Accepts only branches that can be prepared from now on, because other processes may take part.
     *
     * @throws IllegalStateException if a branch that cannot be prepared is already enlisted
     */
    synchronized void requireTwoPhaseBranches() {
        Optional<Enlistment> local = LocalModeLocks.findBranchThatCannotPrepare(branches);
        if (local.isPresent()) {
            throw new IllegalStateException(cannotSpanServicesMessage(local.get()));
        }
        spansServices = true;
    }

    /** Whether the transaction has a second branch, or other processes may take part. */
    synchronized boolean hasSeveralParticipants() {
        return spansServices || branches.size() > 1;
    }

    private String cannotSpanServicesMessage(Enlistment local) {
        return "tx " + gtrid + ": " + local.describe() + " can't be prepared, so it can't be part of a transaction that"
                + " spans services: call the service outside the transaction, or use a mode that can be prepared"
                + remedyHint(local);
    }

    /** Refuses a lock if a branch reads from a snapshot, which may lack the changes of the lock's previous holder. */
    public void checkNoSnapshotBeforeLock(List<LockWant> wants) {
        for (Enlistment branch : branches) {
            if (branch.hasSnapshot()) {
                throw new LockException(
                        LockException.Kind.TOO_LATE,
                        "tx " + gtrid + ": lock " + wants.get(0).lock() + " is requested too late: "
                                + branch.describe()
                                + " already uses a snapshot (REPEATABLE READ or above), so it may read rows as they"
                                + " were before the lock; lock first, then use the connection");
            }
        }
    }

    private @Nullable Enlistment find(Object key) {
        for (Enlistment enlistment : branches) {
            if (enlistment.key().equals(key)) {
                return enlistment;
            }
        }
        return null;
    }

    /**
     * Ends the branches that hold nothing, and gives their connections back. No other thread may work in the
     * transaction meanwhile.
     */
    public void releaseIdleBranches() {
        for (Enlistment branch : branches) {
            if (hasNumbersToSpare() && branch.endIfIdle() && removeUnlessFrozen(branch)) {
                branch.release();
            }
        }
    }

    private synchronized boolean hasNumbersToSpare() {
        return numbers.remaining() > BranchNumbers.NUMBERS_MAX / 2;
    }

    private synchronized boolean removeUnlessFrozen(Enlistment ended) {
        if (freezeReason != null) {
            return false; // The rollback that has begun releases it.
        }
        if (endedEarlyByResourceHash.isEmpty()) {
            endedEarlyByResourceHash = new HashMap<>();
        }
        endedEarlyByResourceHash.put(ended.resource().hash(), ended);
        branches = branches.stream().filter(other -> !other.equals(ended)).toList();
        return true;
    }

    /** Returns a branch of the same resource as this one that has ended early; null if there is none. */
    synchronized @Nullable Enlistment endedEarly(BranchId id) {
        return endedEarlyByResourceHash.get(id.resourceHash());
    }

    /** Refuses further branches with the given reason, and returns the enlisted ones. */
    public synchronized List<Enlistment> freeze(String reason) {
        if (freezeReason == null) {
            freezeReason = reason;
        }
        return branches;
    }

    public List<Enlistment> all() {
        return branches;
    }
}
