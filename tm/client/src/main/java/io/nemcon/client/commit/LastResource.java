package io.nemcon.client.commit;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.commit.Step;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Last resource commit for one transaction: chooses the branch whose local commit is the decision, registers its
 * database with the coordinator, and commits it. Used by one thread at a time.
 */
final class LastResource {

    /**
     * How a transaction is to be committed.
     *
     * @param participants its branches, of which at most one is marked as the last resource
     * @param coordinatorRetainsLocks whether the coordinator retains the transaction's locks until it knows the last
     *     resource's outcome
     * @param refusal why the transaction cannot be committed at all
     */
    record CommitPlan(List<Participant> participants, boolean coordinatorRetainsLocks, Optional<String> refusal) {}

    /**
     * The longest wait for a response from the coordinator. If the registration of a last resource times out, plain
     * two-phase commit is used.
     */
    private static final long COORDINATOR_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    private final TransactionLocks locks;

    /** The last resource that was sent the commit; {@code GROUP} while no last resource can have committed. */
    private volatile DeciderTag commitSentTo = DeciderTag.GROUP;

    /** Releases the last resource's registration with the coordinator. Null unless the last resource has committed. */
    private @Nullable Runnable releaseRegistration;

    LastResource(Host host, TransactionSlot slot, TransactionDeadline deadline, TransactionLocks locks) {
        this.host = host;
        this.slot = slot;
        this.deadline = deadline;
        this.locks = locks;
    }

    /**
     * Whether the transaction's locks must be registered with the coordinator before the commit. That is needed if a
     * branch cannot prepare, and a lock is no longer held or belongs to a thread or session. The coordinator cannot
     * tell from such a lock that this transaction depends on it.
     */
    boolean mustAnnounceLocks(List<Enlistment> branches) {
        return locks.hasLocksAtCommit() && !allCanPrepare(branches) && !locks.areAllOwnedByTransaction();
    }

    /**
     * Chooses the last resource, checks it, and registers it with the coordinator unless the session has already done
     * so. Called before any branch is prepared.
     *
     * @param underLocks whether the transaction depends on locks, so that even a single branch needs a decision
     * @param announced see {@link #mustAnnounceLocks}
     * @param propagated whether other processes may have joined. Only the coordinator can collect their votes
     */
    CommitPlan planCommit(List<Enlistment> branches, boolean underLocks, boolean announced, boolean propagated) {
        if (!underLocks && branches.size() < 2) {
            return buildPlan(branches, null, false, Optional.empty());
        }
        excludeUnrelatedLastResources(branches, announced || underLocks && mayLocksWaitForLastResource(branches));
        if (propagated || underLocks && !canUseLastResourceUnderLocks(branches, announced)) {
            return buildPlan(branches, null, false, Optional.empty());
        }
        boolean retentionMissing = underLocks && !slot.keepsLocks(resourcesOf(branches));
        Enlistment best =
                retentionMissing && allCanPrepare(branches) ? null : findBestCandidate(branches, underLocks ? 1 : 2);
        boolean mustBeLastResource = best != null && !best.branch().twoPhase();
        if (retentionMissing && !mustBeLastResource) {
            return buildPlan(branches, null, false, Optional.empty());
        }
        Optional<String> obstacle = best == null ? Optional.empty() : setUpAndRegister(best);
        if (retentionMissing && obstacle.isEmpty()) {
            List<LockClaim> unchecked = announced ? List.of() : locks.locksAtCommit();
            obstacle = slot.keepLocksNow(resourcesOf(branches), unchecked, cappedDeadlineNanos(Long.MAX_VALUE));
        }
        Enlistment last = obstacle.isEmpty() ? best : null;
        boolean coordinatorRetainsLocks = underLocks && (!retentionMissing || obstacle.isEmpty());
        return buildPlan(
                branches,
                last,
                coordinatorRetainsLocks,
                findRefusalReason(branches, last, mustBeLastResource ? obstacle : Optional.empty()));
    }

    private static List<ResourceName> resourcesOf(List<Enlistment> branches) {
        List<ResourceName> resources = new ArrayList<>(branches.size());
        branches.forEach(branch -> resources.add(branch.resource()));
        return resources;
    }

    private static CommitPlan buildPlan(
            List<Enlistment> branches,
            @Nullable Enlistment last,
            boolean coordinatorRetainsLocks,
            Optional<String> refusal) {
        List<Participant> participants = new ArrayList<>(branches.size());
        for (Enlistment branch : branches) {
            Participant participant = branch.toParticipant();
            participants.add(
                    branch == last ? participant.asLastResource(branch.branch().costOfPrepare()) : participant);
        }
        return new CommitPlan(participants, coordinatorRetainsLocks, refusal);
    }

    /**
     * Whether the transaction has locks that the coordinator retains, or will be asked to retain, until last resources
     * have reported their outcome.
     */
    private boolean mayLocksWaitForLastResource(List<Enlistment> branches) {
        return !locks.heldFencingTokens().isEmpty()
                && (slot.mayKeepLocks() || branches.stream().anyMatch(this::isCandidate));
    }

    /**
     * Whether last resource commit is possible under the transaction's locks. It is not with an undo-mode branch, whose
     * early visible changes the coordinator must know about.
     */
    private boolean canUseLastResourceUnderLocks(List<Enlistment> branches, boolean announced) {
        boolean hasCandidate = false;
        for (Enlistment branch : branches) {
            if (branch.branch().visibleOncePrepared()) {
                return false;
            }
            hasCandidate |= isCandidate(branch);
        }
        return hasCandidate && (announced || locks.areAllOwnedByTransaction());
    }

    /**
     * Stops databases outside this transaction from being last resources for the session, if this transaction's
     * recovery would otherwise have to wait for them.
     *
     * @param locksMayWait whether the transaction has locks that the coordinator retains until all last resources have
     *     responded
     */
    private void excludeUnrelatedLastResources(List<Enlistment> branches, boolean locksMayWait) {
        if (locksMayWait || anyBranchCannotRecordLastResource(branches)) {
            slot.allowOnlyDeciders(resourcesOf(branches), cappedDeadlineNanos(COORDINATOR_TIMEOUT_NANOS));
        }
    }

    private static boolean anyBranchCannotRecordLastResource(List<Enlistment> branches) {
        for (Enlistment branch : branches) {
            if (branch.branch().twoPhase() && !branch.branch().recordsDecider()) {
                return true;
            }
        }
        return false;
    }

    private long cappedDeadlineNanos(long timeoutNanos) {
        return host.nanoTime() + Math.max(0, Math.min(timeoutNanos, deadline.nanosLeft()));
    }

    /**
     * Returns the branch that should be the last resource; null if the coordinator must log the decision, or if too few
     * branches wrote to need one. A database that was only read is not made to store decisions.
     */
    private @Nullable Enlistment findBestCandidate(List<Enlistment> branches, int writersMin) {
        boolean allCanPrepare = allCanPrepare(branches);
        int candidates = 0;
        Enlistment best = null;
        for (Enlistment branch : branches) {
            if (allCanPrepare && branch.branch().looksReadOnly()) {
                continue;
            }
            if (allCanPrepare && branch.branch().mayFailOverWithLoss()) {
                return null;
            }
            candidates++;
            if (isCandidate(branch) && (best == null || isBetterCandidate(branch, best))) {
                best = branch;
            }
        }
        return candidates >= writersMin ? best : null;
    }

    /** Whether the branch is both able and allowed to be the last resource. */
    private boolean isCandidate(Enlistment branch) {
        return branch.branch().canDecide() && (!branch.branch().twoPhase() || slot.allowsDecider(branch.resource()));
    }

    private static boolean allCanPrepare(List<Enlistment> branches) {
        for (Enlistment branch : branches) {
            if (!branch.branch().twoPhase()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Compares two candidates. Other things being equal, a database that is already registered as a last resource wins,
     * because after a crash the branches that could not record their last resource wait for every registered one.
     */
    private boolean isBetterCandidate(Enlistment candidate, Enlistment best) {
        if (candidate.branch().twoPhase() != best.branch().twoPhase()) {
            return !candidate.branch().twoPhase();
        }
        int costDifference = candidate.branch().costOfPrepare() - best.branch().costOfPrepare();
        return costDifference > 0
                || costDifference == 0 && slot.isDecidedIn(candidate.resource()) && !slot.isDecidedIn(best.resource());
    }

    /** Sets the branch's database up as a last resource and registers it. Returns the reason if that fails. */
    private Optional<String> setUpAndRegister(Enlistment best) {
        boolean optional = best.branch().twoPhase();
        long timeoutNanos = optional ? COORDINATOR_TIMEOUT_NANOS : Long.MAX_VALUE;
        return best.setUpAsLastResource()
                .or(() -> slot.registerLastResource(best.resource(), optional, cappedDeadlineNanos(timeoutNanos)));
    }

    /** Returns why these branches cannot be committed, if one of them can neither prepare nor be the last resource. */
    private static Optional<String> findRefusalReason(
            List<Enlistment> branches, @Nullable Enlistment last, Optional<String> obstacle) {
        for (Enlistment branch : branches) {
            if ((branches.size() > 1 || obstacle.isPresent())
                    && !branch.branch().twoPhase()
                    && branch != last) {
                return Optional.of("branch of " + branch.resource()
                        + " can't be prepared, so it would have to commit as the last resource, which is not possible: "
                        + obstacle.orElse("its database can't be used as the last resource at the moment"));
            }
        }
        return Optional.empty();
    }

    /**
     * Commits the last resource. If the response was lost and the database has no decision row, the coordinator is
     * asked too: while this process was paused, recovery agents may have finished the transaction and deleted the row.
     */
    OnePhaseEnd commit(Enlistment branch, List<DecidedBranch> prepared) {
        Runnable registered = slot.beginDecision(branch.resource());
        if (registered == null) {
            branch.rollback();
            return OnePhaseEnd.rolledBack("its database was restored to an earlier state"); // No commit is sent.
        }
        commitSentTo = DeciderTag.of(branch.resource());
        OnePhaseEnd result = commitAndVerify(branch, prepared);
        if (result.ended() == Ended.COMMITTED) {
            releaseRegistration = registered;
        } else if (result.ended() == Ended.ROLLED_BACK) {
            commitSentTo = DeciderTag.GROUP;
            registered.run();
        }
        return result;
    }

    /** Returns the last resource that may have committed the transaction; {@code GROUP} if none can have. */
    DeciderTag possibleCommitter() {
        return commitSentTo;
    }

    /**
     * Returns the callback that learns whether the coordinator has acknowledged the commit report. The decision row may
     * be deleted only after that, because a branch that reappears as prepared after a crash or restore needs the
     * decision from one of the two.
     *
     * @param finished whether all other branches are committed
     */
    Consumer<Boolean> commitReportCallback(Enlistment branch, boolean finished) {
        Runnable registered = requireNonNull(releaseRegistration);
        return acknowledged -> {
            if (acknowledged && finished) {
                branch.scheduleDecisionRowDeletion();
            }
            if (acknowledged) {
                registered.run();
            }
        };
    }

    private OnePhaseEnd commitAndVerify(Enlistment lastResource, List<DecidedBranch> prepared) {
        long beganNanos = host.nanoTime();
        long beganMs = host.currentTimeMillis();
        OnePhaseEnd result = lastResource.commitAsLastResource(prepared);
        if (result.ended() != Ended.ROLLED_BACK || !lastResource.branch().decisionLookedUp()) {
            return result;
        }
        Outcome outcome = slot.outcome(COORDINATOR_TIMEOUT_NANOS);
        if (outcome == Outcome.COMMITTED) {
            return OnePhaseEnd.COMMITTED;
        }
        long tookMs = Math.max(
                TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - beganNanos), host.currentTimeMillis() - beganMs);
        boolean certain = outcome == Outcome.ABORTED
                || outcome == Outcome.PENDING
                || tookMs < lastResource.branch().decisionKeptMs();
        return certain
                ? result
                : OnePhaseEnd.unknown(
                        "the last resource has no record of a commit, but the record may have been purged, and the"
                                + " group does not know the outcome either: "
                                + result.why(),
                        result.cause());
    }

    /** Returns all branches that wrote, with their commit markers, for the report of a last resource commit. */
    static List<DecidedBranch> branchesWithCommitMarkers(Step.CarriedOut report, Enlistment lastResource) {
        List<DecidedBranch> branches = new ArrayList<>(report.prepared());
        branches.add(new DecidedBranch(
                lastResource.resource(), report.lastResourceNumber(), lastResource.lastResourceCommitMarker()));
        return branches;
    }
}
