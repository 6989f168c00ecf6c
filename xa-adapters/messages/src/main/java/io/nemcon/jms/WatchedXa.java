package io.nemcon.jms;

import io.nemcon.client.internal.ReportsItsWork;
import io.nemcon.core.protocol.Witness;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A session's XAResource that says when work ends, and remembers whether a call has failed. */
final class WatchedXa implements ReportsItsWork {

    /**
     * How much longer the broker's timeout is than the transaction's. If the broker's expires first, the XA calls of the
     * rollback fail and the session has to be closed, which ends its non-durable subscriptions. The margin exceeds the
     * time for which {@link GuardedSession#shut} may delay a rollback.
     */
    private static final long BROKER_TIMEOUT_MARGIN_SECONDS = 10;

    private final XAResource resource;
    private final Runnable ending;
    private final Supplier<Witness> beforePrepare;
    private volatile Witness witness = Witness.NONE;
    private volatile boolean failed;

    /** Whether the branch is prepared, and this session has neither committed it nor rolled it back. */
    private volatile boolean prepared;

    /** @param ending called before the work of this session in a branch ends */
    WatchedXa(XAResource resource, Runnable ending, Supplier<Witness> beforePrepare) {
        this.beforePrepare = beforePrepare;
        this.resource = resource;
        this.ending = ending;
    }

    private interface Call {
        void run() throws XAException;
    }

    /**
     * Whether the session may be stuck in its branch. That includes a branch that is left to a recovery agent, because
     * a client such as ActiveMQ Classic's would not acknowledge later messages until it has seen that branch end.
     */
    boolean hasFailed() {
        return failed || prepared;
    }

    private void watch(Call call) throws XAException {
        boolean done = false;
        try {
            call.run();
            done = true;
        } finally {
            failed |= !done;
        }
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        watch(() -> resource.start(xid, flags));
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        if (flags != TMSUSPEND) {
            ending.run();
        }
        watch(() -> resource.end(xid, flags));
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        witness = beforePrepare.get();
        int[] vote = new int[1];
        watch(() -> vote[0] = resource.prepare(xid));
        prepared = vote[0] == XA_OK;
        return vote[0];
    }

    @Override
    public Witness witness() {
        return witness;
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        watch(() -> resource.commit(xid, onePhase));
        prepared = false;
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        watch(() -> resource.rollback(xid));
        prepared = false;
    }

    @Override
    public void forget(Xid xid) throws XAException {
        watch(() -> resource.forget(xid));
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return resource.recover(flag);
    }

    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        return resource.isSameRM(other instanceof WatchedXa watched ? watched.resource : other);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return resource.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        long extended = seconds == 0 ? 0 : seconds + BROKER_TIMEOUT_MARGIN_SECONDS; // 0 selects the broker's default.
        return resource.setTransactionTimeout((int) Math.min(extended, Integer.MAX_VALUE));
    }

    @Override
    public String toString() {
        return resource.getClass().getName();
    }
}
