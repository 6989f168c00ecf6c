package io.nemcon.jms;

import io.nemcon.agent.XaRecoverableResource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** An XA resource whose commits a test can watch and refuse. Thread-safe. */
final class StandInDatabase implements XAResource, XaRecoverableResource.XaSession {

    final AtomicInteger refusedCommits = new AtomicInteger();
    volatile boolean refusesCommits;
    volatile Runnable beforeCommit = () -> {};

    private final Set<Xid> prepared = ConcurrentHashMap.newKeySet();

    @Override
    public int prepare(Xid xid) {
        prepared.add(xid);
        return XA_OK;
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (refusesCommits) {
            refusedCommits.incrementAndGet();
            throw new XAException(XAException.XA_RETRY);
        }
        beforeCommit.run();
        prepared.remove(xid);
    }

    @Override
    public void rollback(Xid xid) {
        prepared.remove(xid);
    }

    @Override
    public Xid[] recover(int flags) {
        return prepared.toArray(Xid[]::new);
    }

    @Override
    public void start(Xid xid, int flags) {}

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public void forget(Xid xid) {}

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    @Override
    public XAResource resource() {
        return this;
    }

    @Override
    public void close() {}
}
