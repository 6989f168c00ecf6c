package io.nemcon.client.jta;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.Lifecycle;
import io.nemcon.client.transaction.Lifecycle.CompletionClaim;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.Terminator;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Function;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A global transaction as applications see it (JTA 2.0, Transaction). Thread-safe. {@link Lifecycle} chooses the thread
 * that completes it, and any other thread gets the actual result.
 */
public class NemconTransaction implements Transaction {

    private final GlobalTransaction transaction;
    private final Lifecycle lifecycle;
    private final MissingRecoveryAgentWarning missingAgentWarning;

    /** Null until it is first used, like the next field. Guarded by the transaction, which applications can't lock. */
    private @Nullable TransactionControl control;

    private @Nullable XaResourceEnlister xaEnlister;

    NemconTransaction(GlobalTransaction transaction, MissingRecoveryAgentWarning missingAgentWarning) {
        this.transaction = transaction;
        this.lifecycle = transaction.lifecycle();
        this.missingAgentWarning = missingAgentWarning;
    }

    public Gtrid gtrid() {
        return transaction.gtrid();
    }

    GlobalTransaction global() {
        return transaction;
    }

    /** Returns the object through which frameworks set savepoints and isolation. */
    TransactionControl control() {
        synchronized (transaction) {
            if (control == null) {
                control = new TransactionControl(transaction);
            }
            return control;
        }
    }

    @Override
    public int getStatus() {
        return lifecycle.status();
    }

    /** Commits on the calling thread. The transaction manager then dissociates the transaction from the thread. */
    @Override
    public void commit()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        requireBegunHere("commit");
        transaction.calls().awaitChecks(true);
        resultOf(lifecycle.claimCommit(), Terminator::commit).throwUnlessCommitted();
    }

    @Override
    public void rollback() throws SystemException {
        requireBegunHere("rollback");
        transaction.calls().awaitChecks(false);
        RollbackCause cause = new RollbackCause(Reason.APPLICATION, "it was rolled back by the application");
        resultOf(lifecycle.claimRollback(cause), terminator -> terminator.rollback(cause))
                .throwUnlessRolledBack();
    }

    private void requireBegunHere(String operation) {
        if (transaction.isJoined()) {
            throw new IllegalStateException("tx " + gtrid() + " was begun by another process, session "
                    + gtrid().session() + ", and only that process may call " + operation
                    + "(); call setRollbackOnly() to make it roll back");
        }
    }

    private IllegalStateException alreadyCompletedException() {
        return new IllegalStateException("tx " + gtrid() + " has already ended: "
                + lifecycle.requireResult().kind() + "; end a transaction only once, where it was begun");
    }

    /** Completes the transaction if the claim was granted, and otherwise takes the result of the thread that did. */
    private CompletionResult resultOf(CompletionClaim claim, Function<Terminator, Told> completion) {
        if (claim == CompletionClaim.ALREADY_COMPLETED && lifecycle.isResultDelivered()) {
            throw alreadyCompletedException();
        }
        Told result = claim == CompletionClaim.GRANTED
                ? completion.apply(transaction.terminator())
                : lifecycle.requireResult();
        lifecycle.markResultDelivered();
        return new CompletionResult(gtrid(), result, transaction.terminator().failureCause());
    }

    /** Marks the transaction rollback-only. Does nothing if it is already being rolled back. */
    @Override
    public void setRollbackOnly() {
        transaction.setRollbackOnly();
    }

    @Override
    public void registerSynchronization(Synchronization synchronization) throws RollbackException {
        Objects.requireNonNull(synchronization, "synchronization");
        lifecycle.requireOpen("a synchronization can't be registered");
        throwIfRollbackOnly();
        transaction.synchronizations().add(synchronization, false);
    }

    @Override
    public boolean enlistResource(XAResource resource) throws RollbackException, SystemException {
        Objects.requireNonNull(resource, "resource");
        lifecycle.requireOpen("a resource can't be enlisted");
        if (resource instanceof NamedXa named && named.isBroker()) {
            try {
                transaction.checkRisksOfChange();
            } catch (SQLException refused) {
                transaction.work().setRollbackOnly("the use of a broker was refused", refused);
            }
        }
        throwIfRollbackOnly();
        try {
            transaction.work().onPossibleWrite(true); // What is done with an XAResource is not seen.
            RollbackCause cause = xaEnlister().enlist(resource, transaction.work());
            if (cause != null) {
                lifecycle.markRollbackOnly(cause);
                throw rollbackException(cause);
            }
            transaction.coordination().onNewBranch();
            return true;
        } catch (SystemException refused) {
            throwIfRollbackOnly(); // If the transaction was marked meanwhile, report that as the reason.
            lifecycle.requireOpen("a resource can't be enlisted");
            throw refused;
        }
    }

    /**
     * Returns true if the resource's association was ended or suspended; false if it had none, or if its driver cannot
     * suspend.
     */
    @Override
    public boolean delistResource(XAResource resource, int flag) throws SystemException {
        Objects.requireNonNull(resource, "resource");
        lifecycle.requireOpen("a resource can't be delisted");
        XaResourceEnlister.DelistResult delisted = xaEnlister().delist(resource, flag);
        RollbackCause failed = delisted.cause();
        if (failed != null) {
            lifecycle.markRollbackOnly(failed);
        }
        return delisted.delisted();
    }

    private XaResourceEnlister xaEnlister() {
        synchronized (transaction) {
            if (xaEnlister == null) {
                xaEnlister =
                        new XaResourceEnlister(transaction.environment(), transaction.branches(), missingAgentWarning);
            }
            return xaEnlister;
        }
    }

    private void throwIfRollbackOnly() throws RollbackException {
        RollbackCause cause = lifecycle.rollbackCause();
        if (cause != null) {
            throw rollbackException(cause);
        }
    }

    private RolledBackException rollbackException(RollbackCause cause) {
        return new RolledBackException(
                "tx " + gtrid() + " can only roll back: " + cause.describe(), cause.reason(), cause.exception());
    }

    @Override
    public String toString() {
        return transaction.toString();
    }
}
