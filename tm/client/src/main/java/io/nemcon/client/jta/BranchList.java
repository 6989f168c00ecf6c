package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The branches of one transaction. New ones are accepted until the list is frozen for the transaction's end.
 * Thread-safe. No lock is held while a branch is opened, for that asks a database.
 */
final class BranchList {

    private final Host host;
    private final Gtrid gtrid;
    private final BranchNumbers numbers;
    private final int branchesMax;
    private final TransactionMetrics metrics;

    /** Immutable, and replaced when a branch is added, so that reading it takes neither a lock nor a copy. */
    private volatile List<Enlistment> branches = List.of();

    /** Keys of branches that are being opened. */
    private final List<Object> opening = new ArrayList<>(1);

    /** Completes when one of {@link #opening} is open or has failed; null while nobody waits. Guarded by this. */
    private @Nullable CompletableFuture<Void> opened;

    /** Why no more branches are accepted; null while they are. */
    private @Nullable String frozen;

    /** Whether other processes may take part, so that the group decides. Guarded by this. */
    private boolean shared;

    BranchList(Host host, BranchNumbers numbers, int branchesMax, TransactionMetrics metrics) {
        this.host = host;
        this.gtrid = numbers.gtrid();
        this.numbers = numbers;
        this.branchesMax = branchesMax;
        this.metrics = metrics;
    }

    /**
     * Returns the branch with this key, opened if there is none. If the list is frozen while a branch is being opened,
     * that branch is rolled back and released.
     *
     * @throws SQLException if the branch is not accepted, with the reason; or from the factory
     */
    Enlistment enlist(Object key, ResourceName resource, BranchFactory factory, BranchContext context)
            throws SQLException {
        BranchId id;
        while (true) {
            CompletableFuture<Void> another;
            synchronized (this) {
                if (!opening.contains(key)) {
                    Enlistment there = find(key);
                    if (there != null) {
                        return there;
                    }
                    refuseIfFull(resource);
                    // a number is used up even if opening fails: an xid is never used twice
                    id = numbers.take(resource);
                    opening.add(key);
                    break;
                }
                another = opened == null ? new CompletableFuture<>() : opened;
                opened = another;
            }
            host.awaitDone(another);
        }
        return open(id, key, resource, factory, context);
    }

    private Enlistment open(
            BranchId id, Object key, ResourceName resource, BranchFactory factory, BranchContext context)
            throws SQLException {
        Enlistment enlistment = null;
        String refusal = "";
        CompletableFuture<Void> waitedFor = null;
        try {
            enlistment = openBranch(id, key, resource, factory, context);
        } finally {
            synchronized (this) {
                opening.remove(key);
                waitedFor = opened;
                opened = null;
                if (enlistment != null) {
                    refusal = frozen != null ? noMoreWork(frozen) : refusalBeside(enlistment);
                    if (refusal.isEmpty()) {
                        branches = with(enlistment);
                    }
                }
            }
            if (waitedFor != null) {
                waitedFor.complete(null);
            }
        }
        if (!refusal.isEmpty()) {
            enlistment.rollback();
            enlistment.release();
            throw new SQLNonTransientException(refusal, "25000");
        }
        return enlistment;
    }

    private List<Enlistment> with(Enlistment added) {
        if (branches.isEmpty()) {
            return List.of(added);
        }
        return Stream.concat(branches.stream(), Stream.of(added)).toList();
    }

    private Enlistment openBranch(
            BranchId id, Object key, ResourceName resource, BranchFactory factory, BranchContext context)
            throws SQLException {
        Branch branch = factory.open(id, context);
        return new Enlistment(host, id.number(), resource, key, branch, metrics);
    }

    private String noMoreWork(String why) {
        return "tx " + gtrid + " takes no more work: " + why;
    }

    private void refuseIfFull(ResourceName resource) throws SQLException {
        if (frozen != null) {
            throw new SQLNonTransientException(noMoreWork(frozen), "25000");
        }
        if (branches.size() + opening.size() >= branchesMax) {
            throw new SQLNonTransientException(
                    "tx " + gtrid + ": limit branchesMax of " + branchesMax + " reached, resource " + resource
                            + " is not enlisted; raise NemconConfig.branchesMax to allow more",
                    "54000");
        }
        if (numbers.areUsedUp()) {
            throw new SQLNonTransientException(
                    "tx " + gtrid + ": limit branchNumbersMax of " + BranchNumbers.MAX + " reached, resource "
                            + resource + " is not enlisted",
                    "54000");
        }
        for (Enlistment there : branches) {
            if (standsAlone(there)) {
                throw new SQLNonTransientException(besideOnePhase(there, resource.toString()), "25000");
            }
        }
    }

    /** Returns why a branch can't take part beside those that there are, as text; empty if it can. */
    private String refusalBeside(Enlistment added) {
        if (shared && !added.branch().twoPhase()) {
            return besideServices(added);
        }
        for (Enlistment there : branches) {
            if (standsAlone(there)) {
                return besideOnePhase(there, added.describe());
            }
            if (standsAlone(added)) {
                return besideOnePhase(added, there.describe());
            }
            if (!there.branch().twoPhase() && !added.branch().twoPhase()) {
                return "tx " + gtrid + ": neither " + there.describe() + " nor " + added.describe()
                        + " can be prepared, and a transaction can have only one such branch: use one of them in a"
                        + " mode that can be prepared"
                        + wayOut(added);
            }
        }
        return "";
    }

    private static boolean standsAlone(Enlistment one) {
        return !one.branch().twoPhase() && !one.branch().canDecide();
    }

    static String wayOut(Enlistment unprepared) {
        String message = unprepared.branch().wayBesideOthers();
        return message.isEmpty() ? "" : "; " + message;
    }

    private String besideOnePhase(Enlistment onePhase, String other) {
        return "tx " + gtrid + ": " + onePhase.describe() + " can't be prepared, so it can't share a transaction with "
                + other + ": use it alone in a transaction, or in a mode that can be prepared" + wayOut(onePhase);
    }

    /**
     * Accepts only branches that can be prepared from now on, because other processes may take part.
     *
     * @throws IllegalStateException if there is another kind already
     */
    synchronized void shareWithServices() {
        Optional<Enlistment> local = LocalModeLocks.inLocalMode(branches);
        if (local.isPresent()) {
            throw new IllegalStateException(besideServices(local.get()));
        }
        shared = true;
    }

    private String besideServices(Enlistment local) {
        return "tx " + gtrid + ": " + local.describe() + " can't be prepared, so it can't be part of a transaction that"
                + " spans services: call the service outside the transaction, or use a mode that can be prepared"
                + wayOut(local);
    }

    private @Nullable Enlistment find(Object key) {
        for (Enlistment enlistment : branches) {
            if (enlistment.key().equals(key)) {
                return enlistment;
            }
        }
        return null;
    }

    /** Accepts no more branches, for this reason. Returns those that there are. */
    synchronized List<Enlistment> freeze(String why) {
        if (frozen == null) {
            frozen = why;
        }
        return branches;
    }

    List<Enlistment> all() {
        return branches;
    }
}
