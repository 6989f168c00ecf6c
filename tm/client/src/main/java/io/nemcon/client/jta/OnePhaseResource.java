package io.nemcon.client.jta;

import io.nemcon.client.transaction.GlobalTransaction;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transaction of Nemcon as the only resource of a container's transaction. It never prepares, so the container has nothing
 * to log or to recover, and Nemcon alone decides. Thread-safe.
 */
final class OnePhaseResource implements XAResource {

    private static final Logger LOG = LoggerFactory.getLogger(OnePhaseResource.class);

    private static final String NOT_ALONE =
            "The container's transaction is rolled back, because it has a resource beside"
                    + " Nemcon, and two logs cannot decide one transaction. Let Nemcon provide that data source or connection"
                    + " factory too, or use it in a transaction of its own";

    private volatile @Nullable GlobalTransaction transaction;
    private volatile @Nullable Exception failure;
    private volatile int timeoutSeconds;
    private volatile boolean rolledBack;

    /** Sets the transaction that this resource completes. The container's timer may have rolled back meanwhile. */
    void complete(GlobalTransaction begun) throws SystemException {
        transaction = begun;
        if (rolledBack && !begun.isResultDelivered()) {
            begun.jta().rollback();
        }
    }

    void fail(Exception cause) {
        failure = cause;
    }

    /** Returns why there is no transaction; null if nothing has failed. */
    @Nullable
    Exception failure() {
        return failure;
    }

    boolean hasEnded() {
        GlobalTransaction begun = transaction;
        return begun != null && begun.isCompleted();
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        LOG.error(NOT_ALONE);
        rollback(xid);
        throw exception(XAException.XA_RBROLLBACK, NOT_ALONE, null);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        GlobalTransaction begun = transaction;
        if (begun == null) {
            throw exception(XAException.XA_RBROLLBACK, "Nemcon could not take part in the transaction", failure);
        }
        if (begun.isResultDelivered()) {
            boolean isRolledBack = begun.lifecycle().isRollingBack();
            throw exception(
                    isRolledBack ? XAException.XA_RBROLLBACK : XAException.XA_HEURHAZ,
                    begun + " was ended by the application, although it belongs to the container's transaction",
                    null);
        }
        try {
            begun.jta().commit();
        } catch (RollbackException | HeuristicRollbackException notCommitted) {
            throw exception(XAException.XA_RBROLLBACK, notCommitted.getMessage(), notCommitted);
        } catch (HeuristicMixedException mixed) {
            throw exception(XAException.XA_HEURMIX, mixed.getMessage(), mixed);
        } catch (SystemException | RuntimeException unknown) {
            throw exception(XAException.XA_HEURHAZ, unknown.getMessage(), unknown);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        rolledBack = true;
        GlobalTransaction begun = transaction;
        try {
            if (begun != null && !begun.isResultDelivered()) {
                begun.jta().rollback();
            }
        } catch (SystemException unknown) {
            throw exception(XAException.XA_HEURHAZ, unknown.getMessage(), unknown);
        }
    }

    private static XAException exception(int code, @Nullable String message, @Nullable Exception cause) {
        XAException exception = new XAException(message);
        exception.errorCode = code;
        exception.initCause(cause);
        return exception;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        timeoutSeconds = seconds;
        return true;
    }

    @Override
    public int getTransactionTimeout() {
        return timeoutSeconds;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Each one stands for a transaction of its own.
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public void start(Xid xid, int flags) {}

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public void forget(Xid xid) {}

    @Override
    public Xid[] recover(int flags) {
        return new Xid[0];
    }

    @Override
    public String toString() {
        return "Nemcon's " + transaction;
    }
}
