package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.OnePhaseOnly;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A branch over a driver's XAResource (XA 3.3). Used by one thread at a time.
 *
 * <p>An error code alone is not trusted: after one, the list of prepared branches is read. An XAResource has no
 * witness, so if a branch is missing from that list after a commit, only the resource's answers tell what happened. If
 * it said that it did not commit, the branch is *lost*. If it gave no clear answer, the branch is *unsettled*: most
 * likely committed, but nobody here can prove that. Neither is reported as finished; the resource's agent, or a person,
 * settles it. After a rollback, a branch that is missing from the list is rolled back.
 *
 * <p>If the resource ended a prepared branch by itself, whichever way, the branch is not forgotten here (xa_forget).
 * What the resource remembers is all there is to tell it from a lost one, until the group has the report; then the
 * agent has it forgotten. After a commit in one phase nothing is reported to the group.
 *
 * <p>Suspending the transaction does not suspend the association. That takes
 * {@code delistResource(resource, TMSUSPEND)} (JTA 2.0, 3.2.3).
 */
final class XaBranch implements Branch {

    private static final int ATTEMPTS = 3;
    private static final long RETRY_NANOS = 50_000_000L;

    /** Time after prepare within which no agent commits a branch whose owner is alive. */
    private static final long AGENTS_TURN_NANOS = 1_000_000_000L;

    /**
     * Packages of drivers whose servers, if they have a binary log, may come back from a crash with an acknowledged
     * one-phase commit as a prepared branch. An agent could not tell that from an undecided one, and would roll it
     * back.
     */
    private static final List<String> PREPARED_FIRST = List.of("org.mariadb.", "com.mysql.");

    private final Host host;
    private final XAResource resource;
    private final NemconXid xid;
    private final ResourceName name;
    private final boolean twoPhase;
    private final XaAssociations associations;

    private long prepareNanos;

    /** Failure at the end of the work, after which the branch can only roll back; null if there was none. */
    private @Nullable XAException broken;

    private XaBranch(Host host, XAResource resource, NemconXid xid, ResourceName name, XaAssociations associations) {
        this.host = host;
        this.resource = resource;
        this.xid = xid;
        this.name = name;
        this.twoPhase = !isOnePhaseOnly(resource);
        this.associations = associations;
    }

    private static boolean isOnePhaseOnly(XAResource resource) {
        return resource instanceof OnePhaseOnly || resource instanceof NamedXa named && named.onePhaseOnly();
    }

    /** Starts the branch. Its xid is never used for another one, even if this fails. */
    static XaBranch start(Host host, XAResource resource, BranchId id, BranchContext context, ResourceName name)
            throws XAException {
        NemconXid xid = new NemconXid(id);
        return new XaBranch(host, resource, xid, name, XaAssociations.start(resource, xid, context));
    }

    /** Whether this object works for the branch. May be called by any thread. */
    boolean has(XAResource one) {
        return associations.has(one);
    }

    ResourceName name() {
        return name;
    }

    /** Whether the object is of the same resource manager, by its driver's word; false if the driver can't say. */
    boolean isSameRm(XAResource other) {
        try {
            return other.isSameRM(resource);
        } catch (XAException | RuntimeException notKnown) {
            return false;
        }
    }

    void join(XAResource other) throws XAException {
        associations.join(other);
    }

    /** Has an object work for the branch again, whether it was delisted or not. */
    void enlistAgain(XAResource one) throws XAException {
        associations.again(one);
    }

    /** Ends or suspends an association, see {@link XaAssociations#end}. */
    boolean delist(XAResource one, int flag) throws XAException {
        try {
            return associations.end(one, flag);
        } catch (XAException failed) {
            broken = failed;
            throw failed;
        }
    }

    @Override
    public boolean twoPhase() {
        return twoPhase;
    }

    @Override
    public boolean looksReadOnly() {
        return false; // only its prepare can tell
    }

    @Override
    public PrepareAnswer endReadOnly() {
        return PrepareAnswer.yes(Witness.NONE);
    }

    @Override
    public PrepareAnswer prepare() {
        XAException endFailed = endWork();
        if (endFailed != null) {
            return noAfter(XaCodes.describe("end", endFailed), endFailed);
        }
        try {
            int vote = askForVote();
            return switch (vote) {
                case XAResource.XA_OK -> PrepareAnswer.yes(Witness.NONE);
                case XAResource.XA_RDONLY -> PrepareAnswer.READ_ONLY;
                default -> noAfter("prepare answered " + vote + ", which is not a vote", null);
            };
        } catch (XAException failed) {
            String said = XaCodes.describe("prepare", failed);
            return isRolledBack(failed) ? PrepareAnswer.no(said, failed) : noAfter(said, failed);
        }
    }

    /**
     * Whether the branch was rolled back by its resource, as XA_RB* says. Some drivers say so of branches that they
     * keep prepared, so the list is read too.
     */
    private boolean isRolledBack(XAException failed) {
        return XaCodes.isRollback(failed) && PreparedList.ask(resource, xid) != PreparedList.LISTED;
    }

    private int askForVote() throws XAException {
        prepareNanos = host.nanoTime();
        try {
            return resource.prepare(xid);
        } catch (RuntimeException broken) {
            throw XaCodes.of(broken);
        }
    }

    /** Rolls back and reads the prepared list. The answer is NO only if the branch is certainly not prepared. */
    private PrepareAnswer noAfter(String why, @Nullable XAException cause) {
        BranchEnd end = rollBackAndLook();
        return end.ended() == Ended.ROLLED_BACK
                ? PrepareAnswer.no(why, cause)
                : PrepareAnswer.unanswered(why + "; " + end.why(), cause);
    }

    private BranchEnd rollBackAndLook() {
        String said = "";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                XaAssociations.call(() -> resource.rollback(xid));
            } catch (XAException failed) {
                said = XaCodes.describe("rollback", failed);
                BranchEnd byItself = endedByItself(failed, Ended.ROLLED_BACK, said);
                if (byItself != null) {
                    return byItself;
                }
            }
            PreparedList list = PreparedList.ask(resource, xid);
            if (list == PreparedList.ABSENT) {
                return BranchEnd.ROLLED_BACK;
            }
            if (list == PreparedList.UNANSWERED) {
                return BranchEnd.unsettled(said + " and XAResource.recover() failed");
            }
        }
        return BranchEnd.unsettled(said + " and it is still prepared");
    }

    @Override
    public OnePhaseEnd commitOnePhase() {
        Class<?> driver = resource instanceof NamedXa named ? named.driver() : resource.getClass();
        if (twoPhase && PREPARED_FIRST.stream().anyMatch(driver.getName()::startsWith)) {
            return prepareAndCommit();
        }
        XAException endFailed = endWork();
        if (endFailed != null) {
            return neverSent(XaCodes.describe("end", endFailed), endFailed);
        }
        try {
            XaAssociations.call(() -> resource.commit(xid, true));
            return OnePhaseEnd.COMMITTED;
        } catch (XAException failed) {
            return onePhaseFailed(failed);
        }
    }

    /** Commits without a decision. If an agent rolls the branch back in between, nobody was told of a commit. */
    private OnePhaseEnd prepareAndCommit() {
        PrepareAnswer answer = prepare();
        if (answer.vote() == Vote.READ_ONLY) {
            return OnePhaseEnd.COMMITTED;
        }
        if (answer.vote() != Vote.YES) {
            return OnePhaseEnd.rolledBack(answer.why(), answer.cause()); // if it is prepared, its agent rolls it back
        }
        BranchEnd end = commit();
        return end.ended() == Ended.COMMITTED ? OnePhaseEnd.COMMITTED : OnePhaseEnd.unknown(end.why());
    }

    /** Rolls back, for no commit was sent. The resource may have ended the branch by itself, though. */
    private OnePhaseEnd neverSent(String why, XAException cause) {
        BranchEnd end = rollback();
        return switch (end.ended()) {
            case COMMITTED, MIXED -> new OnePhaseEnd(Ended.MIXED, why + "; " + end.why(), cause);
            case ROLLED_BACK, HEURISTIC_ROLLBACK, LOST, UNSETTLED -> OnePhaseEnd.rolledBack(why, cause);
        };
    }

    private OnePhaseEnd onePhaseFailed(XAException failed) {
        String said = XaCodes.describe("one-phase commit", failed);
        switch (failed.errorCode) {
            case XAException.XA_HEURCOM -> {
                forget();
                return OnePhaseEnd.COMMITTED;
            }
            case XAException.XA_HEURRB -> {
                forget(); // the group would say the same of it, for nobody ever decided COMMIT
                return new OnePhaseEnd(Ended.HEURISTIC_ROLLBACK, said, failed);
            }
            case XAException.XA_HEURMIX, XAException.XA_HEURHAZ -> {
                return new OnePhaseEnd(Ended.MIXED, said, failed);
            }
            default -> {
                return XaCodes.refusedCommit(failed)
                        ? OnePhaseEnd.rolledBack(said, failed)
                        : OnePhaseEnd.unknown(
                                said + ", and a plain XAResource can't prove whether it committed", failed);
            }
        }
    }

    @Override
    public BranchEnd commit() {
        String said = "";
        boolean refused = true;
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                XaAssociations.call(() -> resource.commit(xid, false));
                return BranchEnd.COMMITTED;
            } catch (XAException failed) {
                said = XaCodes.describe("commit", failed);
                BranchEnd byItself = endedByItself(failed, Ended.COMMITTED, said);
                if (byItself != null) {
                    return byItself;
                }
                if (failed.errorCode == XAException.XA_RETRY) {
                    pause();
                    continue;
                }
                refused &= XaCodes.saysNotCommitted(failed);
                PreparedList list = PreparedList.ask(resource, xid);
                if (list != PreparedList.LISTED) {
                    return notListed(list, refused && isSurelyOurs(failed), said);
                }
            }
        }
        return BranchEnd.unsettled(said + ", and it is still prepared");
    }

    /** @param refused whether the resource itself said each time that it did not commit */
    private static BranchEnd notListed(PreparedList list, boolean refused, String said) {
        if (list == PreparedList.UNANSWERED) {
            return BranchEnd.unsettled(said + ", and XAResource.recover() failed");
        }
        return refused
                ? new BranchEnd(Ended.LOST, said + ", and it is not prepared any more")
                : BranchEnd.unsettled(said
                        + ", it is not prepared any more, and a plain XAResource can't prove whether it committed");
    }

    /**
     * Whether nobody else can have committed the branch. If its living owner leaves it prepared for long, an agent ends
     * it, and the owner then hears that there is no such branch. A resource that answers XA_RB* still knows it, and how
     * it ended.
     */
    private boolean isSurelyOurs(XAException failed) {
        return XaCodes.isRollback(failed) || host.nanoTime() - prepareNanos < AGENTS_TURN_NANOS;
    }

    /** Returns how the resource ended the branch by itself (XA 3.3, XA_HEUR*); null if it did not. */
    private static @Nullable BranchEnd endedByItself(XAException failed, Ended wanted, String said) {
        Ended how =
                switch (failed.errorCode) {
                    case XAException.XA_HEURCOM -> Ended.COMMITTED;
                    case XAException.XA_HEURRB -> Ended.ROLLED_BACK;
                    case XAException.XA_HEURMIX, XAException.XA_HEURHAZ -> Ended.MIXED;
                    default -> null;
                };
        return how == null ? null : new BranchEnd(how, how == wanted ? "" : said);
    }

    /** Waits before the next attempt. An interrupt cuts the wait short, and is kept. */
    private void pause() {
        try {
            host.sleep(RETRY_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public BranchEnd rollback() {
        associations.endAll(XAResource.TMFAIL); // drivers answer with XA_RB*; the rollback follows in any case
        try {
            XaAssociations.call(() -> resource.rollback(xid));
            return BranchEnd.ROLLED_BACK;
        } catch (XAException failed) {
            if (XaCodes.isRollback(failed)) {
                return BranchEnd.ROLLED_BACK;
            }
            BranchEnd byItself = endedByItself(failed, Ended.ROLLED_BACK, XaCodes.describe("rollback", failed));
            return byItself == null ? rollBackAndLook() : byItself;
        }
    }

    /** Ends the work. Returns why it can't be committed, or null. */
    private @Nullable XAException endWork() {
        XAException failed = associations.endAll(XAResource.TMSUCCESS);
        if (broken == null) {
            broken = failed;
        }
        return broken;
    }

    private void forget() {
        try {
            XaAssociations.call(() -> resource.forget(xid));
        } catch (XAException harmless) {
            return; // if the resource keeps the branch, its agent asks again
        }
    }

    @Override
    public void cancel() {
        // XA has no way to stop a statement; the driver's own timeouts must
    }

    @Override
    public void release() {
        // the connection belongs to the application
    }

    @Override
    public String describe() {
        return "branch " + name;
    }
}
