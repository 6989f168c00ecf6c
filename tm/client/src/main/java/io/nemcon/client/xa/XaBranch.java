package io.nemcon.client.xa;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.OnePhaseOnly;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.ReportsItsWork;
import io.nemcon.client.session.RepeatedRollbacks;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.OptionalInt;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A branch over a driver's XAResource (XA 3.3). Used by one thread at a time.
 *
 * <p>An error code alone is not trusted: after an error the prepared branches are listed. An XAResource has no commit
 * marker, so if a branch is not listed after a failed commit, only the resource's responses show what happened. If the
 * resource said that it did not commit, the branch is <em>lost</em>. Without a clear response the branch is <em>in
 * doubt</em>: probably committed, but without proof. Neither is reported as finished; a recovery agent or an operator
 * resolves it. After a rollback, a branch that is not listed is rolled back. It may still exist unprepared, so a failed
 * rollback of a branch that has not voted YES is {@linkplain RepeatedRollbacks repeated} on a new connection.
 *
 * <p>This class does not call xa_forget for a prepared branch with a heuristic outcome. Until the coordinator has the
 * report, only the resource's record distinguishes it from a lost branch; the recovery agent calls xa_forget
 * afterwards. The coordinator keeps no record of a one-phase commit, so there this class calls xa_forget itself after
 * XA_HEURCOM or XA_HEURRB.
 *
 * <p>Suspending the transaction does not suspend the association. That requires {@code delistResource(resource,
 * TMSUSPEND)} (JTA 2.0, 3.2.3).
 */
public final class XaBranch implements Branch {

    private static final int ATTEMPTS_MAX = 3;
    private static final long RETRY_DELAY_NANOS = 50_000_000L;

    /** The time after prepare during which no recovery agent commits a branch of a live application. */
    private static final long RECOVERY_TAKEOVER_DELAY_NANOS = 1_000_000_000L;

    /**
     * The packages of drivers whose branches are prepared even when they are the only one. With a binary log, their
     * servers may recover an acknowledged one-phase commit as a prepared branch after a crash. A recovery agent would
     * take that for an undecided branch, and roll it back.
     */
    private static final List<String> DRIVERS_WITH_UNSAFE_ONE_PHASE = List.of("org.mariadb.", "com.mysql.");

    private final Host host;
    private final RepeatedRollbacks repeatedRollbacks;
    private final XAResource resource;
    private final NemconXid xid;
    private final ResourceName name;
    private final boolean twoPhase;
    private final XaAssociations associations;

    private long prepareStartNanos;

    /** Whether a recovery agent will find the branch, because it has voted YES, or its rollback is being repeated. */
    private boolean knownToRecovery;

    /** The failure of xa_end, after which the branch can only roll back; null if there was none. */
    private @Nullable XAException xaEndFailure;

    private XaBranch(
            Host host,
            RepeatedRollbacks repeatedRollbacks,
            XAResource resource,
            NemconXid xid,
            ResourceName name,
            XaAssociations associations) {
        this.host = host;
        this.repeatedRollbacks = repeatedRollbacks;
        this.resource = resource;
        this.xid = xid;
        this.name = name;
        this.twoPhase = !isOnePhaseOnly(resource);
        this.associations = associations;
    }

    /** Whether the resource cannot prepare. */
    public static boolean isOnePhaseOnly(XAResource resource) {
        return resource instanceof OnePhaseOnly || resource instanceof NamedXa named && named.onePhaseOnly();
    }

    /** Starts the branch (xa_start). Its xid is never reused, even if this fails. */
    public static XaBranch start(
            Host host,
            RepeatedRollbacks repeatedRollbacks,
            XAResource resource,
            BranchId id,
            BranchContext context,
            ResourceName name)
            throws XAException {
        NemconXid xid = new NemconXid(id);
        return new XaBranch(host, repeatedRollbacks, resource, xid, name, XaAssociations.start(resource, xid, context));
    }

    /** Whether the XAResource has been enlisted in this branch. May be called by any thread. */
    public boolean hasResource(XAResource xaResource) {
        return associations.contains(xaResource);
    }

    /** Whether Nemcon is not told what the application does in this branch. */
    public boolean hidesItsWork() {
        return !(resource instanceof NamedXa named && ReportsItsWork.class.isAssignableFrom(named.driver()));
    }

    /** See {@link XaAssociations#idlePeriod}. May be called by any thread. */
    public OptionalInt idlePeriod() {
        return associations.idlePeriod();
    }

    public ResourceName name() {
        return name;
    }

    /**
     * Whether the XAResource belongs to the same resource manager, according to its driver; false if the driver throws.
     */
    public boolean isSameRm(XAResource other) {
        try {
            return other.isSameRM(resource);
        } catch (XAException | RuntimeException notKnown) {
            return false;
        }
    }

    public void join(XAResource other) throws XAException {
        associations.join(other);
    }

    /** Resumes or rejoins an XAResource that was delisted. Does nothing if it is still associated. */
    public void enlistAgain(XAResource xaResource) throws XAException {
        associations.reassociate(xaResource);
    }

    /** Ends or suspends an association, see {@link XaAssociations#end}. */
    public boolean delist(XAResource xaResource, int flag) throws XAException {
        try {
            return associations.end(xaResource, flag);
        } catch (XAException failed) {
            xaEndFailure = failed;
            throw failed;
        }
    }

    @Override
    public boolean twoPhase() {
        return twoPhase;
    }

    @Override
    public boolean looksReadOnly() {
        return false; // With XA, only prepare reveals that a branch is read-only.
    }

    @Override
    public PrepareAnswer endReadOnly() {
        return PrepareAnswer.yes(Witness.NONE);
    }

    @Override
    public PrepareAnswer prepare() {
        XAException endFailed = endAssociations();
        if (endFailed != null) {
            return rollBackAfterFailedPrepare(XaCodes.describe("end", endFailed), endFailed);
        }
        try {
            int vote = callPrepare();
            knownToRecovery = vote == XAResource.XA_OK;
            return switch (vote) {
                case XAResource.XA_OK -> PrepareAnswer.yes(witness());
                case XAResource.XA_RDONLY -> PrepareAnswer.READ_ONLY;
                default -> rollBackAfterFailedPrepare("prepare answered " + vote + ", which is not a vote", null);
            };
        } catch (XAException failed) {
            String message = XaCodes.describe("prepare", failed);
            return isRolledBack(failed)
                    ? PrepareAnswer.no(message, failed)
                    : rollBackAfterFailedPrepare(message, failed);
        }
    }

    private Witness witness() {
        return resource instanceof NamedXa named && named.unwrap() instanceof ReportsItsWork own
                ? own.witness()
                : Witness.NONE;
    }

    /**
     * Whether the resource has rolled the branch back, as XA_RB* claims. Some drivers claim that for branches that stay
     * prepared, so the prepared branches are listed too.
     */
    private boolean isRolledBack(XAException failed) {
        return XaCodes.isRollback(failed) && XaRecoverResult.lookUp(resource, xid) != XaRecoverResult.LISTED;
    }

    private int callPrepare() throws XAException {
        prepareStartNanos = host.nanoTime();
        try {
            return resource.prepare(xid);
        } catch (RuntimeException failure) {
            throw XaCodes.wrapAsRmError(failure);
        }
    }

    /**
     * Rolls back after a failed prepare. The vote is NO only if the branch is certainly not prepared, and unknown
     * otherwise.
     */
    private PrepareAnswer rollBackAfterFailedPrepare(String reason, @Nullable XAException cause) {
        BranchEnd result = rollBackAndVerify();
        return result.ended() == Ended.ROLLED_BACK
                ? PrepareAnswer.no(reason, cause)
                : PrepareAnswer.unanswered(reason + "; " + result.why(), cause);
    }

    private BranchEnd rollBackAndVerify() {
        String message = "";
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            try {
                XaAssociations.callDriver(() -> resource.rollback(xid));
            } catch (XAException failed) {
                message = XaCodes.describe("rollback", failed);
                BranchEnd heuristic = heuristicOutcomeOf(failed, Ended.ROLLED_BACK, message);
                if (heuristic != null) {
                    return heuristic;
                }
                if (!knownToRecovery && !XaCodes.isGoneAfterRollback(failed)) {
                    knownToRecovery = true;
                    repeatedRollbacks.add(name, xid, message);
                }
            }
            XaRecoverResult scan = XaRecoverResult.lookUp(resource, xid);
            if (scan == XaRecoverResult.NOT_LISTED) {
                return BranchEnd.ROLLED_BACK;
            }
            if (scan == XaRecoverResult.SCAN_FAILED) {
                return BranchEnd.unsettled(message + " and XAResource.recover() failed");
            }
        }
        return BranchEnd.unsettled(message + " and it is still prepared");
    }

    @Override
    public OnePhaseEnd commitOnePhase() {
        Class<?> driver = resource instanceof NamedXa named ? named.driver() : resource.getClass();
        if (twoPhase && DRIVERS_WITH_UNSAFE_ONE_PHASE.stream().anyMatch(driver.getName()::startsWith)) {
            return prepareAndCommit();
        }
        XAException endFailed = endAssociations();
        if (endFailed != null) {
            return rollBackAfterFailedXaEnd(XaCodes.describe("end", endFailed), endFailed);
        }
        try {
            XaAssociations.callDriver(() -> resource.commit(xid, true));
            return OnePhaseEnd.COMMITTED;
        } catch (XAException failed) {
            return onOnePhaseCommitFailed(failed);
        }
    }

    /**
     * Prepares and commits the only branch without logging a decision. After a crash between the two calls, a recovery
     * agent rolls the branch back. That is safe, because the application has not yet been told that it committed.
     */
    private OnePhaseEnd prepareAndCommit() {
        PrepareAnswer answer = prepare();
        if (answer.vote() == Vote.READ_ONLY) {
            return OnePhaseEnd.COMMITTED;
        }
        if (answer.vote() != Vote.YES) {
            // A prepare that got no response may have succeeded. Reporting a rollback is still correct: no commit is
            // ever sent or logged for this branch, so a recovery agent that finds it prepared rolls it back.
            return OnePhaseEnd.rolledBack(answer.why(), answer.cause());
        }
        BranchEnd result = commit();
        return result.ended() == Ended.COMMITTED ? OnePhaseEnd.COMMITTED : OnePhaseEnd.unknown(result.why());
    }

    /** Rolls back because xa_end failed and no commit was sent. The resource may still report a heuristic outcome. */
    private OnePhaseEnd rollBackAfterFailedXaEnd(String reason, XAException cause) {
        BranchEnd result = rollback();
        return switch (result.ended()) {
            case COMMITTED, MIXED -> new OnePhaseEnd(Ended.MIXED, reason + "; " + result.why(), cause);
            case ROLLED_BACK, HEURISTIC_ROLLBACK, LOST, UNSETTLED -> OnePhaseEnd.rolledBack(reason, cause);
        };
    }

    private OnePhaseEnd onOnePhaseCommitFailed(XAException failed) {
        String message = XaCodes.describe("one-phase commit", failed);
        switch (failed.errorCode) {
            case XAException.XA_HEURCOM -> {
                forget();
                return OnePhaseEnd.COMMITTED;
            }
            case XAException.XA_HEURRB -> {
                forget(); // Safe, because without a COMMIT decision the coordinator also presumes a rollback.
                return new OnePhaseEnd(Ended.HEURISTIC_ROLLBACK, message, failed);
            }
            case XAException.XA_HEURMIX, XAException.XA_HEURHAZ -> {
                return new OnePhaseEnd(Ended.MIXED, message, failed);
            }
            default -> {
                return XaCodes.isOnePhaseCommitRejected(failed)
                        ? OnePhaseEnd.rolledBack(message, failed)
                        : OnePhaseEnd.unknown(
                                message + ", and a plain XAResource can't prove whether it committed", failed);
            }
        }
    }

    @Override
    public BranchEnd commit() {
        String message = "";
        boolean refused = true;
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            try {
                XaAssociations.callDriver(() -> resource.commit(xid, false));
                return BranchEnd.COMMITTED;
            } catch (XAException failed) {
                message = XaCodes.describe("commit", failed);
                BranchEnd heuristic = heuristicOutcomeOf(failed, Ended.COMMITTED, message);
                if (heuristic != null) {
                    return heuristic;
                }
                if (failed.errorCode == XAException.XA_RETRY) {
                    sleepBeforeRetry();
                    continue;
                }
                refused &= XaCodes.isPhaseTwoCommitRejected(failed);
                XaRecoverResult scan = XaRecoverResult.lookUp(resource, xid);
                if (scan != XaRecoverResult.LISTED) {
                    return resultOfUnlistedBranch(scan, refused && isCommitByRecoveryRuledOut(failed), message);
                }
            }
        }
        return BranchEnd.unsettled(message + ", and it is still prepared");
    }

    /**
     * Returns the result of a failed commit after which xa_recover failed or did not list the branch.
     *
     * @param refused whether the resource said on every attempt that it did not commit, and no recovery agent can have
     *     committed the branch either
     */
    private static BranchEnd resultOfUnlistedBranch(XaRecoverResult scan, boolean refused, String message) {
        if (scan == XaRecoverResult.SCAN_FAILED) {
            return BranchEnd.unsettled(message + ", and XAResource.recover() failed");
        }
        return refused
                ? new BranchEnd(Ended.LOST, message + ", and it is not prepared any more")
                : BranchEnd.unsettled(message
                        + ", it is not prepared any more, and a plain XAResource can't prove whether it committed");
    }

    /**
     * Whether no recovery agent can have committed the branch. An agent finishes a branch that stays prepared for long,
     * and the application then gets an error for an unknown branch. A resource that responds with XA_RB* still knows
     * the branch and its outcome.
     */
    private boolean isCommitByRecoveryRuledOut(XAException failed) {
        return XaCodes.isRollback(failed) || host.nanoTime() - prepareStartNanos < RECOVERY_TAKEOVER_DELAY_NANOS;
    }

    /** Returns the heuristic outcome that the exception reports (XA 3.3, XA_HEUR*); null if it reports none. */
    private static @Nullable BranchEnd heuristicOutcomeOf(XAException failed, Ended wanted, String message) {
        Ended outcome = switch (failed.errorCode) {
            case XAException.XA_HEURCOM -> Ended.COMMITTED;
            case XAException.XA_HEURRB -> Ended.ROLLED_BACK;
            case XAException.XA_HEURMIX, XAException.XA_HEURHAZ -> Ended.MIXED;
            default -> null;
        };
        return outcome == null ? null : new BranchEnd(outcome, outcome == wanted ? "" : message);
    }

    /** Waits before the next attempt. An interrupt ends the wait, and the flag is restored. */
    private void sleepBeforeRetry() {
        try {
            host.sleep(RETRY_DELAY_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public BranchEnd rollback() {
        associations.endAll(XAResource.TMFAIL); // Drivers respond with XA_RB*; the rollback follows in any case.
        try {
            XaAssociations.callDriver(() -> resource.rollback(xid));
            return BranchEnd.ROLLED_BACK;
        } catch (XAException failed) {
            if (XaCodes.isRollback(failed)) {
                return BranchEnd.ROLLED_BACK;
            }
            BranchEnd heuristic = heuristicOutcomeOf(failed, Ended.ROLLED_BACK, XaCodes.describe("rollback", failed));
            return heuristic == null ? rollBackAndVerify() : heuristic;
        }
    }

    /** Ends all associations (xa_end). Returns the failure that prevents a commit, or null. */
    private @Nullable XAException endAssociations() {
        XAException failed = associations.endAll(XAResource.TMSUCCESS);
        if (xaEndFailure == null) {
            xaEndFailure = failed;
        }
        return xaEndFailure;
    }

    private void forget() {
        try {
            XaAssociations.callDriver(() -> resource.forget(xid));
        } catch (XAException harmless) {
            return; // If the resource keeps the branch, its recovery agent calls forget again.
        }
    }

    @Override
    public void cancel() {
        // XA cannot cancel a statement, so only the driver's own timeouts stop it.
    }

    @Override
    public void release() {
        // The connection belongs to the application, so there is nothing to release.
    }

    @Override
    public String describe() {
        return "branch " + name;
    }
}
