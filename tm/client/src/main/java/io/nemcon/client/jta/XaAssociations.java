package io.nemcon.client.jta;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXa;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The XAResource objects that work for one branch, each with the state of its association (JTA 2.0, 3.4.4). Used by one
 * thread at a time; {@link #has} by any.
 *
 * <pre>
 * (none)     -start, start(TMJOIN)->            WORKING
 * WORKING    -end(TMSUSPEND)->                  SUSPENDED
 * WORKING, SUSPENDED -end(TMSUCCESS, TMFAIL)->  ENDED
 * SUSPENDED  -start(TMRESUME)->                 WORKING
 * ENDED      -start(TMJOIN)->                   WORKING
 * </pre>
 */
final class XaAssociations {

    private static final long MS_A_SECOND = 1_000;

    private enum State {
        WORKING,
        SUSPENDED,
        ENDED
    }

    private static final class Member {
        final XAResource resource;
        State state = State.WORKING;

        Member(XAResource resource) {
            this.resource = resource;
        }
    }

    /** A call of the driver. */
    interface XaCall {
        void run() throws XAException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(XaAssociations.class);

    private static final String DERBY = "org.apache.derby.";

    private final NemconXid xid;
    private final BranchContext context;
    private volatile List<Member> members;

    private XaAssociations(NemconXid xid, BranchContext context, XAResource first) {
        this.xid = xid;
        this.context = context;
        this.members = List.of(new Member(first));
    }

    /** Starts the branch. Its xid is never used for another one, even if this fails. */
    static XaAssociations start(XAResource first, NemconXid xid, BranchContext context) throws XAException {
        limitTime(first, context);
        call(() -> first.start(xid, XAResource.TMNOFLAGS));
        return new XaAssociations(xid, context, first);
    }

    /**
     * Limits the branch's time at its resource, so that the resource gives up what nobody can end any more: a branch
     * that is not prepared is in no list. The limit is never before the transaction's own timeout. Failures are
     * ignored, because many drivers can't do it.
     *
     * <p>Derby gets no limit: when that is over, it silently rolls back prepared branches too.
     */
    private static void limitTime(XAResource resource, BranchContext context) {
        Class<?> driver = resource instanceof NamedXa named ? named.driver() : resource.getClass();
        if (driver.getName().startsWith(DERBY)) {
            return;
        }
        long seconds = Math.max(1, (context.millisLeft() + MS_A_SECOND - 1) / MS_A_SECOND);
        try {
            resource.setTransactionTimeout((int) Math.min(seconds, Integer.MAX_VALUE));
        } catch (XAException | RuntimeException notSupported) {
            LOG.debug("{} does not support a transaction timeout", resource, notSupported);
        }
    }

    /** Has another object of the same resource manager work for the branch too. */
    void join(XAResource resource) throws XAException {
        limitTime(resource, context);
        call(() -> resource.start(xid, XAResource.TMJOIN));
        List<Member> more = new ArrayList<>(members);
        more.add(new Member(resource));
        members = List.copyOf(more);
    }

    boolean has(XAResource resource) {
        return find(resource) != null;
    }

    /** Has an object work for the branch again, whether it was delisted or not. */
    void again(XAResource resource) throws XAException {
        Member member = find(resource);
        if (member == null) {
            throw new IllegalArgumentException(resource + " is not associated with branch " + xid);
        }
        switch (member.state) {
            case WORKING -> {
                return;
            }
            case SUSPENDED -> call(() -> resource.start(xid, XAResource.TMRESUME));
            case ENDED -> call(() -> resource.start(xid, XAResource.TMJOIN));
        }
        member.state = State.WORKING;
    }

    /**
     * Ends or suspends an association. False if there is none, or if the driver can't suspend: then it goes on working.
     *
     * @param flag TMSUCCESS, TMFAIL or TMSUSPEND
     * @throws XAException if the association has ended, and the branch can only roll back
     */
    boolean end(XAResource resource, int flag) throws XAException {
        Member member = find(resource);
        return member != null && end(member, flag);
    }

    private boolean end(Member member, int flag) throws XAException {
        boolean suspends = flag == XAResource.TMSUSPEND;
        if (member.state == State.ENDED || member.state == State.SUSPENDED && suspends) {
            return false;
        }
        try {
            call(() -> member.resource.end(xid, flag));
            member.state = suspends ? State.SUSPENDED : State.ENDED;
            return true;
        } catch (XAException failed) {
            if (suspends && isRefusal(failed)) {
                return false;
            }
            member.state = State.ENDED;
            throw failed;
        }
    }

    /**
     * Whether the driver has no TMSUSPEND. Many have not, and answer with one of these codes (PostgreSQL, MySQL,
     * MariaDB).
     */
    private static boolean isRefusal(XAException failed) {
        return switch (failed.errorCode) {
            case XAException.XAER_INVAL, XAException.XAER_PROTO, XAException.XAER_RMERR -> true;
            default -> false;
        };
    }

    /** Ends all associations that have not ended. Returns the first failure, or null. */
    @Nullable
    XAException endAll(int flag) {
        XAException first = null;
        for (Member member : members) {
            try {
                end(member, flag);
            } catch (XAException failed) {
                first = first == null ? failed : first;
            }
        }
        return first;
    }

    private @Nullable Member find(XAResource resource) {
        for (Member member : members) {
            if (member.resource == resource) { // by identity: drivers implement equals in many ways
                return member;
            }
        }
        return null;
    }

    /** Calls the driver. Anything that it throws besides XAException becomes an XAER_RMERR. */
    static void call(XaCall call) throws XAException {
        try {
            call.run();
        } catch (RuntimeException broken) {
            throw XaCodes.of(broken);
        }
    }
}
