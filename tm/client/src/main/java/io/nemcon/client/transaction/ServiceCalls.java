package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction knows of the service calls that this process sends or serves in it. Most transactions have none,
 * so the details in {@link OutgoingCalls} are created with the first call. Thread-safe.
 */
public final class ServiceCalls {

    private final GlobalTransaction transaction;
    private final SessionId session;

    /** Null until a call is sent or served. Written under this object's lock. */
    private volatile @Nullable OutgoingCalls outgoing;

    /** Written under this object's lock. */
    private volatile int joinCount;

    private volatile boolean propagated;
    private volatile boolean hasFailedCall;

    /** The resources in which processes without a service name have written, according to the latest incoming call. */
    private volatile List<ResourceName> writtenByUnnamedServices = List.of();

    /** Creates the state for the session under which this process takes part. */
    ServiceCalls(GlobalTransaction transaction, SessionId session) {
        this.transaction = transaction;
        this.session = session;
    }

    /**
     * Returns the context with which other processes can join this transaction.
     *
     * @throws IllegalStateException if its commit or rollback has begun, or if one of its branches cannot be prepared
     * @throws RiskRefusedException if a risk of one of its resources is refused
     */
    public TransactionContext propagate() {
        transaction.branches().requireTwoPhaseBranches();
        Risk unsafe = transaction.coordination().refuseUnsafeResources();
        if (unsafe != null) {
            throw new RiskRefusedException(unsafe);
        }
        transaction.coordination().onCoordinated();
        TransactionContext context = context();
        // Set before the check, because the completing thread reads it once completion has begun.
        propagated = true;
        transaction.lifecycle().requireOpen("it can't be propagated to another service");
        return context.withMillisLeft(
                Math.max(0, TimeUnit.NANOSECONDS.toMillis(transaction.deadline().nanosLeft())));
    }

    /** Whether the transaction was propagated to other processes, which may have joined it. */
    public boolean isPropagated() {
        return propagated;
    }

    /** See {@link Terminator#callContext}. */
    public TransactionContext context() {
        return transaction.terminator().callContext();
    }

    /** Returns the tracker of the calls, which is created on first use. */
    public synchronized OutgoingCalls outgoing() {
        OutgoingCalls current = outgoing;
        if (current == null) {
            current = new OutgoingCalls(transaction, session);
            outgoing = current;
        }
        return current;
    }

    /** Waits for the checks that called services have joined; see {@link OutgoingCalls#awaitChecks}. */
    public void awaitChecks(boolean commits) {
        OutgoingCalls current = outgoing;
        if (current != null) {
            current.awaitChecks(commits);
        }
    }

    /** Marks the transaction for rollback. Throws {@link IllegalStateException} if its commit has begun. */
    public void onFailedCall(String reason) {
        transaction
                .lifecycle()
                .markRollbackOnlyOrThrow(
                        new RollbackCause(Reason.APPLICATION, reason), Lifecycle.RollbackMark.BY_APPLICATION);
        hasFailedCall = true;
    }

    public boolean hasFailedCall() {
        return hasFailedCall;
    }

    /** Notes that a thread of this process has joined the transaction to serve a call. */
    public synchronized void countJoin() {
        joinCount++;
    }

    public int joinCount() {
        return joinCount;
    }

    public void setWrittenByUnnamedServices(List<ResourceName> resources) {
        writtenByUnnamedServices = resources;
    }

    void checkNotWrittenByUnnamedService(ResourceName resource) throws SQLException {
        if (!writtenByUnnamedServices.contains(resource)) {
            return;
        }
        try {
            transaction
                    .environment()
                    .risks()
                    .checkStatement(
                            RiskKind.SHARED_DATABASE,
                            resource.value(),
                            "A process with another client name has written in the resource " + resource + " in the"
                                    + " same transaction. If both are instances of one service, give them the same name"
                                    + " with propagation().setServiceName() or spring.application.name");
        } catch (SQLException refused) {
            transaction.work().setRollbackOnly("the use of " + resource + " was refused", refused);
            throw refused;
        }
    }

    /** See {@link OutgoingCalls#checkNotShared}. */
    void checkNotShared(ResourceName resource, Branch branch) throws SQLException {
        OutgoingCalls current = outgoing;
        if (current != null) {
            current.checkNotShared(resource, branch);
        }
    }
}
