package io.nemcon.client.jta;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.client.metrics.Answered;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.HostLock;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A branch in its transaction. Lets one thread at a time call the branch, and takes an exception against the branch's
 * contract for an unknown result. Thread-safe.
 */
final class Enlistment {

    private static final Logger LOG = LoggerFactory.getLogger(Enlistment.class);

    private final int number;
    private final ResourceName resource;
    private final Object key;
    private final Branch branch;
    private final TransactionMetrics metrics;
    private final HostLock calls;

    /** A second lock, because a cancel comes while a call runs. */
    private final HostLock cancels;

    /** Whether the branch's end has begun, so that it is not parked any more. Guarded by {@link #calls}. */
    private boolean ending;

    /** Written while both locks are held. */
    private volatile boolean released;

    private volatile boolean busy;

    Enlistment(Host host, int number, ResourceName resource, Object key, Branch branch, TransactionMetrics metrics) {
        this.calls = new HostLock(host);
        this.cancels = new HostLock(host);
        this.number = number;
        this.resource = resource;
        this.key = key;
        this.branch = branch;
        this.metrics = metrics;
    }

    int number() {
        return number;
    }

    Object key() {
        return key;
    }

    Branch branch() {
        return branch;
    }

    ResourceName resource() {
        return resource;
    }

    Participant participant() {
        return new Participant(
                number, resource, branch.twoPhase(), branch.looksReadOnly(), branch.visibleOncePrepared());
    }

    PrepareAnswer endReadOnly() {
        return end(branch::endReadOnly, PrepareAnswer::unanswered, "endReadOnly");
    }

    PrepareAnswer prepare(DeciderTag decider) {
        return end(() -> branch.prepare(decider), PrepareAnswer::unanswered, "prepare");
    }

    OnePhaseEnd commitOnePhase() {
        return end(branch::commitOnePhase, OnePhaseEnd::unknown, "commitOnePhase");
    }

    /** Returns why its database can't decide, as text; empty if it is ready to. */
    String readyToDecide() {
        return said(branch::readyToDecide, "readyToDecide", "the check failed unexpectedly, see the log");
    }

    OnePhaseEnd decide(List<DecidedBranch> prepared) {
        return end(() -> branch.decide(prepared), OnePhaseEnd::unknown, "decide");
    }

    Witness decisionWitness() {
        return said(branch::decisionWitness, "decisionWitness", Witness.NONE);
    }

    /** Called on a thread that must not block, so it does not wait for other calls. */
    void decisionCarriedOut() {
        try {
            branch.decisionCarriedOut();
        } catch (RuntimeException broken) {
            LOG.error("{}: could not schedule the deletion of its commit decision row", branch.describe(), broken);
        }
    }

    /** Calls the branch between other calls. Returns the last argument if it throws. */
    private <T> T said(Supplier<T> call, String name, T otherwise) {
        calls.lock();
        try {
            return call.get();
        } catch (RuntimeException broken) {
            LOG.error("{}: {} threw an exception", branch.describe(), name, broken);
            return otherwise;
        } finally {
            calls.unlock();
        }
    }

    BranchEnd commit() {
        return end(branch::commit, BranchEnd::unsettled, "commit");
    }

    boolean commitsLater() {
        return said(branch::commitsLater, "commitsLater", false);
    }

    private static void committed(BranchEnd end, Answered answered, Consumer<BranchEnd> ended) {
        if (answered != Answered.NOBODY) {
            answered.with(inWord(end));
        }
        ended.accept(end);
    }

    /** Like {@link #commit}, but nobody waits: the result comes on any thread, and twice if the branch is broken. */
    void commitLater(Consumer<BranchEnd> ended) {
        Answered answered = metrics.step(resource, "commit");
        try {
            branch.commitLater(end -> committed(end, answered, ended));
        } catch (RuntimeException | Error broken) {
            LOG.error("{}: could not start its asynchronous commit", branch.describe(), broken);
            ended.accept(BranchEnd.unsettled("commitLater threw " + broken));
        }
    }

    BranchEnd rollback() {
        return end(branch::rollback, BranchEnd::unsettled, "rollback");
    }

    /** Names the branch and a statement that committed part of it before its end; empty if there was none. */
    String partCommitted() {
        calls.lock();
        try {
            String part = branch.partCommitted();
            return part.isEmpty() ? "" : branch.describe() + ": " + part;
        } catch (RuntimeException broken) {
            LOG.error(
                    "{}: could not check whether a statement had committed part of its work",
                    branch.describe(),
                    broken);
            return "";
        } finally {
            calls.unlock();
        }
    }

    /** Whether its statements may miss what others commit from now on. */
    boolean hasSnapshot() {
        boolean[] snapshot = new boolean[1];
        whileOpen(() -> snapshot[0] = branch.hasSnapshot(), "hasSnapshot");
        return snapshot[0];
    }

    /** Parks the branch, if its end has not begun. */
    void suspend() {
        whileOpen(branch::suspend, "suspend");
    }

    void resume() {
        whileOpen(branch::resume, "resume");
    }

    /** A call for {@link #between}. */
    interface Call<X extends Exception> {
        void run() throws X;
    }

    /**
     * Runs the call between other calls of the branch. The caller gets what it throws.
     *
     * @throws IllegalStateException if the branch's end has begun
     */
    <X extends Exception> void between(Call<X> call) throws X {
        calls.lock();
        try {
            if (ending) {
                throw new IllegalStateException(branch.describe() + ": its commit or rollback has begun");
            }
            call.run();
        } finally {
            calls.unlock();
        }
    }

    /** Runs the call between other calls of the branch. False if the branch's end has begun, or if the call throws. */
    private boolean whileOpen(Runnable call, String name) {
        calls.lock();
        try {
            if (ending) {
                return false;
            }
            call.run();
            return true;
        } catch (RuntimeException broken) {
            LOG.error("{}: {} threw an exception", branch.describe(), name, broken);
            return false;
        } finally {
            calls.unlock();
        }
    }

    /** Gives back what the branch holds. Idempotent. */
    void release() {
        calls.lock();
        cancels.lock();
        try {
            if (!released) {
                released = true;
                ending = true;
                branch.release();
            }
        } catch (RuntimeException broken) {
            LOG.error("{}: could not release its connection", branch.describe(), broken);
        } finally {
            cancels.unlock();
            calls.unlock();
        }
    }

    /** Cancels a running statement, unless the branch is released: then its connection may be in use elsewhere. */
    void cancel() {
        cancels.lock();
        try {
            if (!released) {
                branch.cancel();
            }
        } catch (RuntimeException broken) {
            LOG.error("{}: could not cancel its running statement", branch.describe(), broken);
        } finally {
            cancels.unlock();
        }
    }

    /** Cancels the step of its end that is running, if there is one. */
    void cancelIfBusy() {
        if (busy) {
            cancel();
        }
    }

    /** Returns null if its lock waits can't be seen, or if its connection is back in the pool. Never blocks. */
    WaitingBranch.@Nullable ServerConnection serverConnection() {
        return !released && branch instanceof WaitingBranch waiting ? waiting.serverConnection() : null;
    }

    /** Whether a statement or a step of its end is running. Never blocks. */
    boolean isInDatabase() {
        return busy || (branch instanceof WaitingBranch waiting && waiting.isWorking());
    }

    String describe() {
        return branch.describe();
    }

    /**
     * Runs a step of the branch's end. This is the outer edge to a driver's code: whatever it throws, the transaction
     * must be able to go on.
     */
    private <T> T end(Supplier<T> step, Function<String, T> notKnown, String name) {
        calls.lock();
        busy = true;
        try {
            ending = true;
            return measured(name, step);
        } catch (RuntimeException | Error broken) {
            LOG.error("{}: {} threw an exception", branch.describe(), name, broken);
            return notKnown.apply(name + " threw " + broken);
        } finally {
            busy = false;
            calls.unlock();
        }
    }

    private <T> T measured(String name, Supplier<T> step) {
        if (metrics == TransactionMetrics.NONE) {
            return step.get();
        }
        Answered answered = metrics.step(resource, name);
        String how = "broken";
        try {
            T end = step.get();
            how = inWord(end);
            return end;
        } finally {
            answered.with(how);
        }
    }

    private static String inWord(Object end) {
        Object word = "ended";
        if (end instanceof PrepareAnswer answer) {
            word = answer.vote() == null ? "unanswered" : answer.vote();
        } else if (end instanceof OnePhaseEnd onePhase) {
            word = onePhase.ended() == Ended.UNSETTLED ? "unknown" : onePhase.ended();
        } else if (end instanceof BranchEnd branch) {
            word = branch.ended();
        }
        return word.toString().toLowerCase(Locale.ROOT);
    }
}
