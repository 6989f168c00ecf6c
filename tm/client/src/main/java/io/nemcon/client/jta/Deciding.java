package io.nemcon.client.jta;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.commit.Step;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets one of a transaction's databases decide it: chooses the database, tells the group about it before, and looks
 * into an answer that was lost. Used by one thread at a time.
 */
final class Deciding {

    /** Longest wait for the group's answer. Without it, the group has to decide the transaction itself. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    /** Why the branch that has to decide can't; empty if it can, or was not asked. */
    private String refusal = "";

    /** The database that the decision was sent to; the group as long as none was sent. */
    private volatile DeciderTag sentTo = DeciderTag.GROUP;

    /** Releases the registration of that database. Null unless it has committed the transaction. */
    private @Nullable Runnable release;

    Deciding(Host host, TransactionSlot slot, TransactionDeadline deadline) {
        this.host = host;
        this.slot = slot;
        this.deadline = deadline;
    }

    /**
     * Keeps databases that take no part in this transaction from deciding others of the session, if after a crash this
     * one would have to wait for them. Called before any branch is prepared.
     *
     * @param underLocks whether the transaction relies on locks
     * @param locksMayWait whether it has locks that the group keeps until the deciding databases have answered
     */
    void excludeUnrelatedDeciders(List<Enlistment> branches, boolean underLocks, boolean locksMayWait) {
        boolean prepares = underLocks || branches.size() > 1;
        if (locksMayWait || prepares && anyWaitsForAll(branches)) {
            slot.allowOnlyDeciders(branches.stream().map(Enlistment::resource).toList(), until(PATIENCE_NANOS));
        }
    }

    private static boolean anyWaitsForAll(List<Enlistment> branches) {
        for (Enlistment branch : branches) {
            if (branch.branch().twoPhase() && !branch.branch().recordsDecider()) {
                return true;
            }
        }
        return false;
    }

    private long until(long patienceNanos) {
        return host.nanoTime() + Math.max(0, Math.min(patienceNanos, deadline.nanosLeft()));
    }

    /**
     * Returns the branches for a commit, with the one marked that is to decide. That one is checked, and registered
     * with the group if no transaction of the session did that before.
     *
     * @param underLocks whether the transaction relies on locks, so that even a single branch is not committed without
     *     a decision
     */
    List<Participant> participants(List<Enlistment> branches, boolean underLocks) {
        List<Participant> participants = new ArrayList<>(branches.size());
        Enlistment best = best(branches, underLocks ? 1 : 2);
        String hindrance = best == null ? "" : makeReady(best);
        refusal = best != null && !best.branch().twoPhase() ? hindrance : "";
        for (Enlistment branch : branches) {
            boolean can = branch == best && hindrance.isEmpty();
            Participant one = branch.participant();
            participants.add(can ? one.deciding(branch.branch().costOfPrepare()) : one);
        }
        return participants;
    }

    /**
     * Returns the branch that should decide; null if the group has to, or if nothing is to be decided because too few
     * branches wrote. A database in which an application only reads is not asked to keep records.
     */
    private @Nullable Enlistment best(List<Enlistment> branches, int writersMin) {
        boolean allPrepare = allPrepare(branches);
        int candidates = 0;
        Enlistment best = null;
        for (Enlistment branch : branches) {
            if (allPrepare && branch.branch().looksReadOnly()) {
                continue;
            }
            if (allPrepare && branch.branch().mayFailOverWithLoss()) {
                return null;
            }
            candidates++;
            if (mayDecide(branch) && (best == null || isBetter(branch, best))) {
                best = branch;
            }
        }
        return candidates >= writersMin ? best : null;
    }

    /** Whether the branch can decide, and is allowed to. */
    boolean mayDecide(Enlistment branch) {
        return branch.branch().canDecide() && (!branch.branch().twoPhase() || slot.allowsDecider(branch.resource()));
    }

    private static boolean allPrepare(List<Enlistment> branches) {
        for (Enlistment branch : branches) {
            if (!branch.branch().twoPhase()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Prefers, other things being equal, a database that decides already: after a crash, branches that could not record
     * who decides wait for every registered database.
     */
    private boolean isBetter(Enlistment one, Enlistment than) {
        if (one.branch().twoPhase() != than.branch().twoPhase()) {
            return !one.branch().twoPhase();
        }
        int more = one.branch().costOfPrepare() - than.branch().costOfPrepare();
        return more > 0 || more == 0 && slot.isDecidedIn(one.resource()) && !slot.isDecidedIn(than.resource());
    }

    /** Returns why the branch can't decide; empty if it can. */
    private String makeReady(Enlistment best) {
        String hindrance = best.readyToDecide();
        boolean optional = best.branch().twoPhase();
        return hindrance.isEmpty()
                ? slot.haveDecidedIn(best.resource(), optional, until(optional ? PATIENCE_NANOS : Long.MAX_VALUE))
                : hindrance;
    }

    /** Returns why these branches can't be committed together, in words; empty if they can. */
    String refusalOf(List<Participant> participants) {
        for (Participant one : participants) {
            if (participants.size() > 1 && !one.twoPhase() && !one.canDecide()) {
                return "branch of " + one.resource()
                        + " can't be prepared, so its own commit would have to decide the transaction, and it can't: "
                        + (refusal.isEmpty() ? "its database is not ready for that" : refusal);
            }
        }
        return "";
    }

    /**
     * Has the branch decide. If the answer was lost, and the database says that it did not commit, the group is asked
     * too: if this process stood still meanwhile, agents may have carried the decision out and removed its note.
     */
    OnePhaseEnd decide(Enlistment branch, List<DecidedBranch> prepared) {
        Runnable registered = slot.beginDecision(branch.resource());
        if (registered == null) {
            branch.rollback();
            return OnePhaseEnd.rolledBack("its database was set back"); // its commit is never sent
        }
        sentTo = DeciderTag.of(branch.resource());
        OnePhaseEnd end = decideAndVerify(branch, prepared);
        if (end.ended() == Ended.COMMITTED) {
            release = registered;
        } else if (end.ended() == Ended.ROLLED_BACK) {
            sentTo = DeciderTag.GROUP;
            registered.run();
        }
        return end;
    }

    /** Returns who could have committed the transaction so far. */
    DeciderTag decider() {
        return sentTo;
    }

    /**
     * Returns what takes the news whether the group has acknowledged the commit. Only then may the database's record of
     * the decision go: a branch that a crash or a restore brings back as prepared is decided by one of the two.
     *
     * @param finished whether all other branches are committed
     */
    Consumer<Boolean> whenReported(Enlistment branch, boolean finished) {
        Runnable registered = requireNonNull(release);
        return known -> {
            if (known && finished) {
                branch.decisionCarriedOut();
            }
            if (known) {
                registered.run();
            }
        };
    }

    private OnePhaseEnd decideAndVerify(Enlistment decider, List<DecidedBranch> prepared) {
        long beganNanos = host.nanoTime();
        long beganMs = host.currentTimeMillis();
        OnePhaseEnd end = decider.decide(prepared);
        if (end.ended() != Ended.ROLLED_BACK || !decider.branch().decisionLookedUp()) {
            return end;
        }
        Outcome known = slot.outcome(PATIENCE_NANOS);
        if (known == Outcome.COMMITTED) {
            return OnePhaseEnd.COMMITTED;
        }
        long tookMs = Math.max(
                TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - beganNanos), host.currentTimeMillis() - beganMs);
        boolean certain = known == Outcome.ABORTED
                || known == Outcome.PENDING
                || tookMs < decider.branch().decisionKeptMs();
        return certain
                ? end
                : OnePhaseEnd.unknown(
                        "its database has no record of the decision, but may have had one, and the group does not"
                                + " know either: "
                                + end.why(),
                        end.cause());
    }

    /** Returns the branches that wrote, with their witnesses, for the report of a decision that is carried out. */
    static List<DecidedBranch> marks(Step.CarriedOut done, Enlistment decider) {
        List<DecidedBranch> marks = new ArrayList<>(done.prepared());
        marks.add(new DecidedBranch(decider.resource(), done.decider(), decider.decisionWitness()));
        return marks;
    }
}
