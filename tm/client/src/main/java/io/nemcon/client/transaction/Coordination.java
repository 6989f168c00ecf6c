package io.nemcon.client.transaction;

import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.OpenTransaction;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.LockWant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a transaction's branches for the moment from which it needs a coordinator: when it gets a second resource, a
 * service or a distributed lock. It refuses the resources and locks with which such a commit would be unsafe. Thread-safe.
 */
public final class Coordination implements OpenTransaction {

    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final BranchList branches;

    Coordination(GlobalTransaction transaction) {
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.branches = transaction.branches();
    }

    /** Called after a branch was added. */
    public void onNewBranch() {
        if (isCoordinated()) {
            onCoordinated();
        }
    }

    /** Whether it has a second resource, a service or a lock. The calling thread's locks count. */
    private boolean isCoordinated() {
        return branches.hasSeveralParticipants() || transaction.terminator().dependsOnOthers();
    }

    void onCoordinated() {
        branches.all().forEach(Enlistment::onCoordinated);
    }

    /**
     * Marks a coordinated transaction for rollback if a risk of one of its resources is refused, and returns that risk;
     * otherwise null.
     */
    public @Nullable Risk refuseUnsafeResources() {
        if (!isCoordinated()) {
            return null;
        }
        boolean alone = !branches.hasSeveralParticipants();
        for (Enlistment branch : branches.all()) {
            Risk risk = transaction
                    .environment()
                    .risks()
                    .refusalOfResource(branch.resource().value(), alone);
            if (risk != null) {
                transaction.work().setRollbackOnly(risk.message(), new RiskRefusedException(risk));
                return risk;
            }
        }
        return null;
    }

    /**
     * Acquires distributed locks for the transaction. Returns false if they are not granted in time.
     *
     * @throws IllegalStateException if its commit or rollback has begun
     */
    public boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        lifecycle.requireOpen("a lock can't be taken");
        onCoordinated();
        return transaction.terminator().lock(wants, timeoutNanos);
    }

    /** Makes the commit depend on a lock, permit or leadership that this process holds. */
    public void dependOn(HeldClaim held) {
        lifecycle.requireOpen("it can't be made dependent on a lock");
        transaction.terminator().dependOn(held);
        onCoordinated();
    }

    @Override
    public void checkMayDependOnThreadLock() {
        if (lifecycle.isOpen()) {
            LocalModeLocks.checkBeforeLock(transaction.gtrid(), branches.all());
            onCoordinated();
        }
    }

    @Override
    public void checkReadsAreFresh(LockWant want) {
        if (lifecycle.isOpen()) {
            branches.checkNoSnapshotBeforeLock(List.of(want));
        }
    }

    @Override
    public Gtrid gtrid() {
        return transaction.gtrid();
    }

    @Override
    public void onLockRequest(LockClaim claim) {
        transaction.lockWaits().onLockRequest(claim);
    }

    @Override
    public void whenOver(Runnable action) {
        lifecycle.whenCompleted(action);
    }
}
