package io.nemcon.client.xa;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXa;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The XAResource objects that are associated with one branch, each with the state of its association (JTA 2.0, 3.4.4).
 * Used by one thread at a time, except that any thread may call {@link #contains} and {@link #idlePeriod}.
 *
 * <pre>
 * (none)             -start, start(TMJOIN)->    ACTIVE
 * ACTIVE             -end(TMSUSPEND)->          SUSPENDED
 * ACTIVE, SUSPENDED  -end(TMSUCCESS, TMFAIL)->  ENDED
 * SUSPENDED          -start(TMRESUME)->         ACTIVE
 * ENDED              -start(TMJOIN)->           ACTIVE
 * </pre>
 */
final class XaAssociations {

    private static final long MILLIS_PER_SECOND = 1_000;

    private enum State {
        ACTIVE,
        SUSPENDED,
        ENDED
    }

    private static final class Association {
        final XAResource resource;
        volatile State state = State.ACTIVE;

        Association(XAResource resource) {
            this.resource = resource;
        }
    }

    /** A call of the driver. */
    interface XaCall {
        void run() throws XAException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(XaAssociations.class);

    private static final String DERBY_PACKAGE_PREFIX = "org.apache.derby.";

    private final NemconXid xid;
    private final BranchContext context;
    private volatile List<Association> associations;

    /** How often an XAResource has joined or resumed the branch. */
    private final AtomicInteger restarts = new AtomicInteger();

    private XaAssociations(NemconXid xid, BranchContext context, XAResource first) {
        this.xid = xid;
        this.context = context;
        this.associations = List.of(new Association(first));
    }

    /** Starts the branch (xa_start). Its xid is never reused, even if this fails. */
    static XaAssociations start(XAResource first, NemconXid xid, BranchContext context) throws XAException {
        setResourceTimeout(first, context);
        callDriver(() -> first.start(xid, XAResource.TMNOFLAGS));
        return new XaAssociations(xid, context, first);
    }

    /**
     * Sets the branch's timeout in its resource, so that the resource rolls back an abandoned branch; recovery cannot
     * find one that is not prepared. It never expires before the transaction's own timeout. Failures are ignored,
     * because many drivers do not support it.
     *
     * <p>Derby gets no timeout, because on expiry it silently rolls back prepared branches too.
     */
    private static void setResourceTimeout(XAResource resource, BranchContext context) {
        Class<?> driver = resource instanceof NamedXa named ? named.driver() : resource.getClass();
        if (driver.getName().startsWith(DERBY_PACKAGE_PREFIX)) {
            return;
        }
        long seconds = Math.max(1, (context.millisLeft() + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND);
        try {
            resource.setTransactionTimeout((int) Math.min(seconds, Integer.MAX_VALUE));
        } catch (XAException | RuntimeException notSupported) {
            LOG.debug("{} does not support a transaction timeout", resource, notSupported);
        }
    }

    /** Joins another XAResource of the same resource manager to the branch (TMJOIN). */
    void join(XAResource resource) throws XAException {
        setResourceTimeout(resource, context);
        callDriver(() -> resource.start(xid, XAResource.TMJOIN));
        List<Association> more = new ArrayList<>(associations);
        more.add(new Association(resource));
        associations = List.copyOf(more);
        restarts.incrementAndGet();
    }

    /** Returns a number that stays the same for as long as no association is active; empty while one is. */
    OptionalInt idlePeriod() {
        return associations.stream().anyMatch(association -> association.state == State.ACTIVE)
                ? OptionalInt.empty()
                : OptionalInt.of(restarts.get());
    }

    boolean contains(XAResource resource) {
        return find(resource) != null;
    }

    /** Resumes or rejoins an XAResource that was delisted. Does nothing if it is still associated. */
    void reassociate(XAResource resource) throws XAException {
        Association association = find(resource);
        if (association == null) {
            throw new IllegalArgumentException(resource + " is not associated with branch " + xid);
        }
        switch (association.state) {
            case ACTIVE -> {
                return;
            }
            case SUSPENDED -> callDriver(() -> resource.start(xid, XAResource.TMRESUME));
            case ENDED -> callDriver(() -> resource.start(xid, XAResource.TMJOIN));
        }
        association.state = State.ACTIVE;
        restarts.incrementAndGet();
    }

    /**
     * Ends or suspends an association. Returns false if there is none, or if the driver cannot suspend, in which case
     * the association stays active.
     *
     * @param flag TMSUCCESS, TMFAIL or TMSUSPEND
     * @throws XAException if the association has ended, and the branch can only roll back
     */
    boolean end(XAResource resource, int flag) throws XAException {
        Association association = find(resource);
        return association != null && end(association, flag);
    }

    private boolean end(Association association, int flag) throws XAException {
        boolean suspends = flag == XAResource.TMSUSPEND;
        if (association.state == State.ENDED || association.state == State.SUSPENDED && suspends) {
            return false;
        }
        try {
            callDriver(() -> association.resource.end(xid, flag));
            association.state = suspends ? State.SUSPENDED : State.ENDED;
            return true;
        } catch (XAException failed) {
            if (suspends && isSuspendUnsupported(failed)) {
                return false;
            }
            association.state = State.ENDED;
            throw failed;
        }
    }

    /**
     * Whether the error means that the driver does not support TMSUSPEND, like those of PostgreSQL, MySQL and MariaDB.
     */
    private static boolean isSuspendUnsupported(XAException failed) {
        return switch (failed.errorCode) {
            case XAException.XAER_INVAL, XAException.XAER_PROTO, XAException.XAER_RMERR -> true;
            default -> false;
        };
    }

    /** Ends all associations that have not ended. Returns the first failure, or null. */
    @Nullable
    XAException endAll(int flag) {
        XAException first = null;
        for (Association association : associations) {
            try {
                end(association, flag);
            } catch (XAException failed) {
                first = first == null ? failed : first;
            }
        }
        return first;
    }

    private @Nullable Association find(XAResource resource) {
        for (Association association : associations) {
            // Compared by identity, because drivers differ in how they implement equals.
            if (association.resource == resource) {
                return association;
            }
        }
        return null;
    }

    /** Calls the driver. Anything that it throws besides XAException becomes an XAER_RMERR. */
    static void callDriver(XaCall call) throws XAException {
        try {
            call.run();
        } catch (RuntimeException failure) {
            throw XaCodes.wrapAsRmError(failure);
        }
    }
}
