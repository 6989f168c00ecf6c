package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.client.metrics.Answered;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.HostLock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A branch that is enlisted in a transaction. It lets one thread at a time call the branch, and treats an unexpected
 * exception from the branch as an unknown result. Thread-safe.
 */
public final class Enlistment {

    private static final Logger LOG = LoggerFactory.getLogger(Enlistment.class);

    private final int number;
    private final ResourceName resource;
    private final Object key;
    private final BranchFactory factory;
    private final Branch branch;
    private final TransactionMetrics metrics;
    private final HostLock callLock;

    /** A separate lock for cancellation, which happens while another call holds {@link #callLock}. */
    private final HostLock cancelLock;

    /**
     * Whether prepare, commit or rollback has begun, after which the branch is no longer suspended or resumed. Guarded
     * by {@link #callLock}.
     */
    private boolean completionStarted;

    /** Whether the branch's connection was released. Written while both locks are held. */
    private volatile boolean released;

    private volatile boolean completionStepRunning;

    Enlistment(
            Host host,
            int number,
            ResourceName resource,
            Object key,
            BranchFactory factory,
            Branch branch,
            TransactionMetrics metrics) {
        this.callLock = new HostLock(host);
        this.cancelLock = new HostLock(host);
        this.number = number;
        this.resource = resource;
        this.key = key;
        this.factory = factory;
        this.branch = branch;
        this.metrics = metrics;
    }

    public int number() {
        return number;
    }

    public boolean isBroker() {
        return BranchId.isOfBroker(number);
    }

    Object key() {
        return key;
    }

    public Branch branch() {
        return branch;
    }

    BranchFactory factory() {
        return factory;
    }

    public ResourceName resource() {
        return resource;
    }

    public Participant toParticipant() {
        return new Participant(
                number, resource, branch.twoPhase(), branch.looksReadOnly(), branch.visibleOncePrepared());
    }

    public PrepareAnswer completeIfReadOnly() {
        return runCompletionStep(branch::endReadOnly, PrepareAnswer::unanswered, "endReadOnly");
    }

    public PrepareAnswer prepare(DeciderTag deciderTag) {
        return runCompletionStep(() -> branch.prepare(deciderTag), PrepareAnswer::unanswered, "prepare");
    }

    public OnePhaseEnd commitOnePhase() {
        return runCompletionStep(branch::commitOnePhase, OnePhaseEnd::unknown, "commitOnePhase");
    }

    /** Sets the database up as a last resource. Returns why that is not possible; empty on success. */
    public Optional<String> setUpAsLastResource() {
        return callOrDefault(
                branch::lastResourceRefusal,
                "lastResourceRefusal",
                Optional.of("the check failed unexpectedly, see the log"));
    }

    public OnePhaseEnd commitAsLastResource(List<DecidedBranch> prepared) {
        return runCompletionStep(() -> branch.decide(prepared), OnePhaseEnd::unknown, "decide");
    }

    public Witness lastResourceCommitMarker() {
        return callOrDefault(branch::decisionWitness, "decisionWitness", Witness.NONE);
    }

    /** Lets the last resource delete its decision row. Takes no lock, because the calling thread must not block. */
    public void scheduleDecisionRowDeletion() {
        try {
            branch.decisionCarriedOut();
        } catch (RuntimeException failure) {
            LOG.error("{}: could not schedule the deletion of its commit decision row", branch.describe(), failure);
        }
    }

    /** Calls the branch under the call lock. If the call throws, logs the exception and returns the fallback. */
    private <T> T callOrDefault(Supplier<T> call, String name, T fallback) {
        callLock.lock();
        try {
            return call.get();
        } catch (RuntimeException failure) {
            LOG.error("{}: {} threw an exception", branch.describe(), name, failure);
            return fallback;
        } finally {
            callLock.unlock();
        }
    }

    public BranchEnd commit() {
        return runCompletionStep(branch::commit, BranchEnd::unsettled, "commit");
    }

    public boolean canCommitAsynchronously() {
        return callOrDefault(branch::commitsLater, "commitsLater", false);
    }

    private static void onAsyncCommitCompleted(BranchEnd result, Answered measurement, Consumer<BranchEnd> callback) {
        if (measurement != Answered.NOBODY) {
            measurement.with(metricLabelOf(result));
        }
        callback.accept(result);
    }

    /**
     * Like {@link #commit}, but does not wait. The callback runs on any thread, and may run twice if the branch throws.
     */
    public void commitAsynchronously(Consumer<BranchEnd> callback) {
        Answered measurement = metrics.step(resource, "commit");
        try {
            branch.commitLater(result -> onAsyncCommitCompleted(result, measurement, callback));
        } catch (RuntimeException | Error failure) {
            LOG.error("{}: could not start its asynchronous commit", branch.describe(), failure);
            callback.accept(BranchEnd.unsettled("commitLater threw " + failure));
        }
    }

    public BranchEnd rollback() {
        return runCompletionStep(branch::rollback, BranchEnd::unsettled, "rollback");
    }

    /** Describes the branch and the statement that implicitly committed part of its work; empty if there was none. */
    public String describeImplicitCommit() {
        callLock.lock();
        try {
            String description = branch.partCommitted();
            return description.isEmpty() ? "" : branch.describe() + ": " + description;
        } catch (RuntimeException failure) {
            LOG.error(
                    "{}: could not check whether a statement had committed part of its work",
                    branch.describe(),
                    failure);
            return "";
        } finally {
            callLock.unlock();
        }
    }

    /** Whether the branch reads from a snapshot, and may miss later commits of other transactions. */
    boolean hasSnapshot() {
        return askIfActive(branch::hasSnapshot, "hasSnapshot", false);
    }

    void onCoordinated() {
        runIfActive(branch::onCoordinated, "onCoordinated");
    }

    /** Whether the branch may have written, which is assumed if it can't be asked. */
    boolean hasWritten() {
        return askIfActive(branch::hasWritten, "hasWritten", true);
    }

    /** See {@link Branch#endIfIdle}. Returns false if the branch's commit or rollback has begun. */
    boolean endIfIdle() {
        return askIfActive(branch::endIfIdle, "endIfIdle", false);
    }

    /** Suspends the branch, unless its commit or rollback has begun. */
    void suspend() {
        runIfActive(branch::suspend, "suspend");
    }

    void resume() {
        runIfActive(branch::resume, "resume");
    }

    /** An operation on the branch, for {@link #runExclusively}. */
    public interface Call<X extends Exception> {
        void run() throws X;
    }

    /**
     * Runs the operation while no other call of the branch is running, and passes its exceptions on.
     *
     * @throws IllegalStateException if the branch's commit or rollback has begun
     */
    public <X extends Exception> void runExclusively(Call<X> call) throws X {
        callLock.lock();
        try {
            if (completionStarted) {
                throw new IllegalStateException(branch.describe() + ": its commit or rollback has begun");
            }
            call.run();
        } finally {
            callLock.unlock();
        }
    }

    /** Like {@link #callOrDefault}, but also returns the fallback once the branch's commit or rollback has begun. */
    private boolean askIfActive(BooleanSupplier question, String name, boolean fallback) {
        return callOrDefault(() -> completionStarted ? fallback : question.getAsBoolean(), name, fallback);
    }

    private void runIfActive(Runnable call, String name) {
        askIfActive(
                () -> {
                    call.run();
                    return true;
                },
                name,
                false);
    }

    /** Releases the branch's connection. Idempotent. */
    public void release() {
        callLock.lock();
        cancelLock.lock();
        try {
            if (!released) {
                released = true;
                completionStarted = true;
                branch.release();
            }
        } catch (RuntimeException failure) {
            LOG.error("{}: could not release its connection", branch.describe(), failure);
        } finally {
            cancelLock.unlock();
            callLock.unlock();
        }
    }

    /** Cancels a running statement, unless the branch is released: then its connection may be in use elsewhere. */
    public void cancel() {
        cancelLock.lock();
        try {
            if (!released) {
                branch.cancel();
            }
        } catch (RuntimeException failure) {
            LOG.error("{}: could not cancel its running statement", branch.describe(), failure);
        } finally {
            cancelLock.unlock();
        }
    }

    /** Cancels the branch's prepare, commit or rollback call, if one is running. */
    public void cancelRunningStep() {
        if (completionStepRunning) {
            cancel();
        }
    }

    /**
     * Returns the branch's database session, for deadlock detection; null if its lock waits cannot be queried, or if
     * its connection is back in the pool. Never blocks.
     */
    WaitingBranch.@Nullable ServerConnection serverConnection() {
        return !released && branch instanceof WaitingBranch waiting ? waiting.serverConnection() : null;
    }

    /** Whether the branch has a connection of this factory's pool. Never blocks. */
    boolean hasConnectionOf(BranchFactory pool) {
        return !released && factory.equals(pool);
    }

    /** Whether a statement, or a prepare, commit or rollback, is running. Never blocks. */
    boolean isDatabaseCallRunning() {
        return completionStepRunning || (branch instanceof WaitingBranch waiting && waiting.isWorking());
    }

    public String describe() {
        return branch.describe();
    }

    /**
     * Runs a prepare, commit or rollback call. Whatever the driver throws becomes an unknown result, so that the
     * transaction can continue.
     */
    private <T> T runCompletionStep(Supplier<T> step, Function<String, T> unknownResult, String name) {
        callLock.lock();
        completionStepRunning = true;
        try {
            completionStarted = true;
            return runWithMetrics(name, step);
        } catch (RuntimeException | Error failure) {
            LOG.error("{}: {} threw an exception", branch.describe(), name, failure);
            return unknownResult.apply(name + " threw " + failure);
        } finally {
            completionStepRunning = false;
            callLock.unlock();
        }
    }

    private <T> T runWithMetrics(String name, Supplier<T> step) {
        Answered measurement = metrics.step(resource, name);
        if (measurement == Answered.NOBODY) {
            return step.get();
        }
        String label = "broken";
        try {
            T result = step.get();
            label = metricLabelOf(result);
            return result;
        } finally {
            measurement.with(label);
        }
    }

    private static String metricLabelOf(Object result) {
        Object label = switch (result) {
            case PrepareAnswer answer -> answer.vote() == null ? "unanswered" : answer.vote();
            case OnePhaseEnd onePhase -> onePhase.ended() == Ended.UNSETTLED ? "unknown" : onePhase.ended();
            case BranchEnd end -> end.ended();
            default -> "ended";
        };
        return label.toString().toLowerCase(Locale.ROOT);
    }
}
