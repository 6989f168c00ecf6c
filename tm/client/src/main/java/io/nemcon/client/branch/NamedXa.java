package io.nemcon.client.branch;

import io.nemcon.core.id.ResourceName;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * An XAResource with a name, by which its agent recovers its branches. Wrap an XAResource once, and enlist the same
 * wrapper each time: a transaction takes another wrapper for another resource.
 *
 * <pre>{@code
 * XAResource queue = new NamedXa("queue", session.getXAResource()).asBroker();
 * nemcon.transactionManager().getTransaction().enlistResource(queue);
 * }</pre>
 *
 * @see io.nemcon.client.Nemcon#transactionManager
 */
public final class NamedXa implements NamedXaResource {

    private final ResourceName name;
    private final XAResource resource;
    private final boolean allowsJoin;
    private final boolean isBroker;

    /**
     * Wraps an XAResource.
     *
     * @param name the name that the resource's agent is registered by: 1 to 64 of {@code a-z A-Z 0-9 . _ -}
     * @throws IllegalArgumentException if the name has another length or other characters
     */
    public NamedXa(String name, XAResource resource) {
        this(name, resource, true, false);
    }

    private NamedXa(String name, XAResource resource, boolean allowsJoin, boolean isBroker) {
        this.name = new ResourceName(name);
        this.resource = resource;
        this.allowsJoin = allowsJoin;
        this.isBroker = isBroker;
    }

    /**
     * Wraps an XAResource that always gets a branch of its own, whatever its driver's {@code isSameRM} says. For
     * drivers that say true, and then wait or fail when they join a branch that is in use on another connection
     * (Oracle).
     */
    public static NamedXa apart(String name, XAResource resource) {
        return new NamedXa(name, resource, false, false);
    }

    /** Returns a wrapper like this one for a message broker, which {@linkplain #isBroker commits last}. */
    public NamedXa asBroker() {
        return new NamedXa(name.value(), resource, allowsJoin, true);
    }

    @Override
    public boolean isBroker() {
        return isBroker;
    }

    /** Returns the class of the wrapped XAResource, which selects driver-specific workarounds. */
    public Class<?> driver() {
        return resource.getClass();
    }

    /** Returns the wrapped XAResource. */
    public XAResource unwrap() {
        return resource;
    }

    /** Whether the wrapped XAResource can't prepare, see {@link OnePhaseOnly}. */
    public boolean onePhaseOnly() {
        return resource instanceof OnePhaseOnly;
    }

    @Override
    public ResourceName resourceName() {
        return name;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        resource.start(xid, flags);
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        resource.end(xid, flags);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        return resource.prepare(xid);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        resource.commit(xid, onePhase);
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        resource.rollback(xid);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        resource.forget(xid);
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return resource.recover(flag);
    }

    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        if (other instanceof NamedXa named) {
            return allowsJoin && named.allowsJoin && resource.isSameRM(named.resource);
        }
        return allowsJoin && resource.isSameRM(other);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return resource.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return resource.setTransactionTimeout(seconds);
    }

    @Override
    public String toString() {
        return name + " (" + resource.getClass().getName() + ")";
    }
}
