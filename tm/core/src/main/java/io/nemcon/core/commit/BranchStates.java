package io.nemcon.core.commit;

import io.nemcon.core.commit.BranchState.State;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The branches of one transaction while it ends, in the order of their numbers. Not thread-safe. */
final class BranchStates {

    private final Gtrid gtrid;
    private final List<BranchState> byNumber = new ArrayList<>(2);

    BranchStates(Gtrid gtrid) {
        this.gtrid = gtrid;
    }

    void add(List<Participant> participants) {
        for (Participant participant : participants) {
            byNumber.add(new BranchState(participant));
        }
        if (byNumber.size() > 1) {
            byNumber.sort(Comparator.comparingInt(branch -> branch.participant.number()));
        }
    }

    Collection<BranchState> all() {
        return byNumber;
    }

    int size() {
        return byNumber.size();
    }

    boolean any(Predicate<BranchState> which) {
        for (BranchState branch : byNumber) {
            if (which.test(branch)) {
                return true;
            }
        }
        return false;
    }

    int count(State state) {
        int count = 0;
        for (BranchState branch : byNumber) {
            if (branch.state == state) {
                count++;
            }
        }
        return count;
    }

    /** Returns one step for all of these branches, and marks them as asked. Empty if there are none. */
    List<Step> ask(Predicate<BranchState> which, Function<List<Integer>, Step> step) {
        List<Integer> asked = new ArrayList<>(byNumber.size());
        for (BranchState branch : byNumber) {
            if (which.test(branch)) {
                branch.asked = true;
                asked.add(branch.participant.number());
            }
        }
        return asked.isEmpty() ? List.of() : List.of(step.apply(asked));
    }

    /** Returns the branch that an answer belongs to. Each step is answered once; any other answer is refused. */
    BranchState answered(int number) {
        BranchState branch = require(number);
        if (!branch.asked) {
            throw new IllegalStateException(
                    "internal error: tx " + gtrid + ": branch " + number + " gave an unexpected answer");
        }
        branch.asked = false;
        return branch;
    }

    BranchState require(int number) {
        for (BranchState branch : byNumber) {
            if (branch.participant.number() == number) {
                return branch;
            }
        }
        throw new IllegalStateException("internal error: tx " + gtrid + " has no branch " + number);
    }

    /**
     * Returns the step that announces, before the prepare, branches whose work others see once they are prepared. Empty
     * if there are none.
     */
    List<Step> announce(List<Long> tokens) {
        List<DecidedBranch> visible = new ArrayList<>();
        for (BranchState branch : byNumber) {
            if (branch.state == State.OPEN && branch.participant.visibleOncePrepared()) {
                branch.announced = true; // whatever the answer, the group may have it from now on
                visible.add(branch.named());
            }
        }
        return visible.isEmpty()
                ? List.of()
                : List.of(new Step.Announce(new LockCommand.Announce(gtrid, visible, tokens)));
    }

    /**
     * Returns the open branch that is to decide the transaction by its own commit: one that can't be prepared, else the
     * one whose prepare costs most. Null if none can decide.
     */
    @Nullable
    BranchState decider() {
        BranchState best = null;
        for (BranchState branch : byNumber) {
            Participant one = branch.participant;
            if (branch.state == State.OPEN && one.canDecide() && (best == null || isBetter(one, best.participant))) {
                best = branch;
            }
        }
        return best;
    }

    private static boolean isBetter(Participant one, Participant than) {
        return one.twoPhase() == than.twoPhase() ? one.costOfPrepare() > than.costOfPrepare() : !one.twoPhase();
    }

    /** Returns the step that prepares all open branches but the decider, which is null if the group decides. */
    List<Step> prepareBeside(@Nullable BranchState decider) {
        DeciderTag tag = decider == null ? DeciderTag.GROUP : DeciderTag.of(decider.participant.resource());
        return ask(branch -> branch.state == State.OPEN && branch != decider, open -> new Step.Prepare(open, tag));
    }

    /** Returns the step that has this branch decide the transaction, when all others are prepared. */
    List<Step> decideBy(BranchState decider) {
        return ask(branch -> branch == decider, one -> new Step.DecideThere(one.get(0), left()));
    }

    /** Adds the announced branches to those to be reported: the group has named them in its decision. */
    void addAnnouncedTo(List<BranchState> named) {
        for (BranchState branch : byNumber) {
            if (branch.announced && !named.contains(branch)) {
                named.add(branch);
            }
        }
    }

    /** Returns the branches that agents have to finish. */
    List<DecidedBranch> left() {
        List<DecidedBranch> left = new ArrayList<>();
        for (BranchState branch : byNumber) {
            if (branch.isTheAgentsToo()) {
                left.add(branch.named());
            }
        }
        return left;
    }

    /**
     * Returns the step that reports a transaction decided by this branch: the prepared branches, and those left to
     * agents.
     */
    Step.CarriedOut carriedOut(BranchState decider) {
        List<DecidedBranch> prepared = new ArrayList<>();
        for (BranchState branch : byNumber) {
            if (branch.wasPrepared) {
                prepared.add(branch.named());
            }
        }
        return new Step.CarriedOut(decider.participant.number(), prepared, left());
    }

    /** Returns the step that reports these branches finished; empty if there are none. */
    List<Step> report(Predicate<BranchState> which) {
        List<FinishedBranch> finished = new ArrayList<>();
        for (BranchState branch : byNumber) {
            if (which.test(branch)) {
                finished.add(new FinishedBranch(branch.named().id(gtrid)));
            }
        }
        return finished.isEmpty() ? List.of() : List.of(new Step.ReportFinished(new SessionCommand.Finished(finished)));
    }
}
