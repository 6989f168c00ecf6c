package io.nemcon.client.fake;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A branch that returns the results that a test has configured, and records the calls that it receives. */
public class FakeBranch implements Branch, BranchFactory {

    private final String name;
    private final List<String> calls = new ArrayList<>();
    private final AtomicInteger activeCalls = new AtomicInteger();
    private volatile boolean twoPhase = true;
    private volatile boolean looksReadOnly;
    private volatile boolean hasSnapshot;
    private volatile boolean visibleOncePrepared;
    private volatile Supplier<PrepareAnswer> onPrepare = () -> PrepareAnswer.yes(new Witness("w"));
    private volatile Supplier<PrepareAnswer> onEndReadOnly = () -> PrepareAnswer.READ_ONLY;
    private volatile Supplier<OnePhaseEnd> onOnePhaseCommit = () -> OnePhaseEnd.COMMITTED;
    private volatile Supplier<BranchEnd> onCommit = () -> BranchEnd.COMMITTED;
    private volatile Supplier<BranchEnd> onRollback = () -> BranchEnd.ROLLED_BACK;
    private volatile Runnable onOpen = () -> {};
    private volatile @Nullable CountDownLatch cancelLatch;
    private volatile @Nullable BranchContext context;
    private volatile @Nullable BranchId id;
    private volatile boolean calledConcurrently;
    private volatile boolean describeThrows;
    private volatile String partialCommitDescription = "";
    private volatile @Nullable Supplier<OnePhaseEnd> onDecide;
    private volatile int costOfPrepare;
    private volatile String notReadyReason = "";
    private volatile boolean decisionLookedUp;
    private volatile boolean commitsLater;
    private volatile boolean recordsLastResource = true;

    private volatile DeciderTag lastResourceTag = DeciderTag.UNKNOWN;
    private volatile List<DecidedBranch> branchesInDecision = List.of();

    public FakeBranch(String name) {
        this.name = name;
    }

    public FakeBranch onePhaseOnly() {
        twoPhase = false;
        return this;
    }

    /** Makes this branch unable to record its transaction's last resource, like the branch of an XAResource. */
    public FakeBranch withoutLastResourceRecord() {
        recordsLastResource = false;
        return this;
    }

    @Override
    public boolean recordsDecider() {
        return recordsLastResource;
    }

    public FakeBranch appearReadOnly(Supplier<PrepareAnswer> result) {
        looksReadOnly = true;
        onEndReadOnly = result;
        return this;
    }

    public FakeBranch onPrepare(Supplier<PrepareAnswer> result) {
        onPrepare = result;
        return this;
    }

    public FakeBranch onOnePhaseCommit(Supplier<OnePhaseEnd> result) {
        onOnePhaseCommit = result;
        return this;
    }

    public FakeBranch onCommit(Supplier<BranchEnd> result) {
        onCommit = result;
        return this;
    }

    /** Makes this branch commit asynchronously with the given result, so the application need not wait for it. */
    public FakeBranch onAsyncCommit(Supplier<BranchEnd> result) {
        commitsLater = true;
        onCommit = result;
        return this;
    }

    @Override
    public boolean commitsLater() {
        return commitsLater;
    }

    @Override
    public void commitLater(Consumer<BranchEnd> onFinished) {
        new Thread(() -> onFinished.accept(commit()), "late-" + name).start();
    }

    public FakeBranch onRollback(Supplier<BranchEnd> result) {
        onRollback = result;
        return this;
    }

    /** Makes {@link #describe} throw, which simulates a bug at a point where the commit code expects no exception. */
    public FakeBranch throwOnDescribe() {
        describeThrows = true;
        return this;
    }

    public FakeBranch onOpen(Runnable action) {
        onOpen = action;
        return this;
    }

    /** Makes {@code prepare} block until {@link #cancel} is called, and then vote NO. */
    public FakeBranch prepareHangsUntilCancelled() {
        CountDownLatch latch = new CountDownLatch(1);
        cancelLatch = latch;
        onPrepare = () -> {
            await(latch);
            return PrepareAnswer.no("cancelled");
        };
        return this;
    }

    public static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Branch open(BranchId branch, BranchContext transactionContext) {
        id = branch;
        context = transactionContext;
        recordCall("open");
        onOpen.run();
        return this;
    }

    public BranchContext context() {
        BranchContext known = context;
        if (known == null) {
            throw new IllegalStateException(name + " was not opened");
        }
        return known;
    }

    public ResourceName resource() {
        return new ResourceName(name);
    }

    public BranchId id() {
        BranchId known = id;
        if (known == null) {
            throw new IllegalStateException(name + " was not opened");
        }
        return known;
    }

    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    /** Waits until this branch has received the named call. */
    public synchronized void awaitCall(String call) throws InterruptedException {
        while (!calls.contains(call)) {
            wait(30_000);
        }
    }

    /**
     * Returns whether two threads have been inside this branch at once, which violates the contract of {@link Branch}.
     */
    public boolean wasCalledConcurrently() {
        return calledConcurrently;
    }

    private synchronized void recordCall(String call) {
        calls.add(call);
        notifyAll();
    }

    private <T> T recordAndRun(String call, Supplier<T> result) {
        if (activeCalls.incrementAndGet() > 1) {
            calledConcurrently = true;
        }
        try {
            recordCall(call);
            return result.get();
        } finally {
            activeCalls.decrementAndGet();
        }
    }

    @Override
    public boolean twoPhase() {
        return twoPhase;
    }

    /** Simulates a statement, such as DDL, that has implicitly committed the branch's earlier work. */
    public FakeBranch withPartialCommit(String description) {
        partialCommitDescription = description;
        return this;
    }

    @Override
    public String partCommitted() {
        return partialCommitDescription;
    }

    /** Simulates a branch that runs at REPEATABLE READ. */
    public FakeBranch withSnapshot() {
        hasSnapshot = true;
        return this;
    }

    /** Simulates undo mode, in which changes are visible to others as soon as the branch is prepared. */
    public FakeBranch inUndoMode() {
        visibleOncePrepared = true;
        onPrepare = () -> PrepareAnswer.yes(Witness.UNDO);
        return this;
    }

    @Override
    public boolean visibleOncePrepared() {
        return visibleOncePrepared;
    }

    @Override
    public boolean hasSnapshot() {
        return hasSnapshot;
    }

    @Override
    public boolean looksReadOnly() {
        return looksReadOnly;
    }

    @Override
    public PrepareAnswer endReadOnly() {
        return recordAndRun("endReadOnly", onEndReadOnly);
    }

    @Override
    public PrepareAnswer prepare() {
        return recordAndRun("prepare", onPrepare);
    }

    @Override
    public OnePhaseEnd commitOnePhase() {
        return recordAndRun("commitOnePhase", onOnePhaseCommit);
    }

    /** Lets this branch be the last resource, whose local commit decides the transaction. */
    public FakeBranch asLastResource(int cost, Supplier<OnePhaseEnd> result) {
        costOfPrepare = cost;
        onDecide = result;
        return this;
    }

    public FakeBranch asLastResource() {
        return asLastResource(1, () -> OnePhaseEnd.COMMITTED);
    }

    /** Simulates a last resource commit whose response was lost, so that its result was looked up in the database. */
    public FakeBranch withDecisionLookup() {
        decisionLookedUp = true;
        return this;
    }

    public FakeBranch notReadyAsLastResource(String reason) {
        notReadyReason = reason;
        return this;
    }

    @Override
    public boolean canDecide() {
        return onDecide != null && id().mayBeDecidedElsewhere();
    }

    @Override
    public int costOfPrepare() {
        return costOfPrepare;
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        return Optional.of(notReadyReason).filter(reason -> !reason.isEmpty());
    }

    @Override
    public OnePhaseEnd decide() {
        Supplier<OnePhaseEnd> result = onDecide;
        return recordAndRun("decide", result == null ? Branch.super::decide : result);
    }

    @Override
    public boolean decisionLookedUp() {
        return decisionLookedUp;
    }

    @Override
    public void decisionCarriedOut() {
        recordCall("decisionCarriedOut");
    }

    @Override
    public BranchEnd commit() {
        return recordAndRun("commit", onCommit);
    }

    @Override
    public BranchEnd rollback() {
        return recordAndRun("rollback", onRollback);
    }

    @Override
    public void cancel() {
        recordCall("cancel");
        CountDownLatch latch = cancelLatch;
        if (latch != null) {
            latch.countDown();
        }
    }

    @Override
    public void suspend() {
        recordAndRun("suspend", () -> true);
    }

    @Override
    public void resume() {
        recordAndRun("resume", () -> true);
    }

    @Override
    public void release() {
        recordAndRun("release", () -> true);
    }

    @Override
    public String describe() {
        if (describeThrows) {
            throw new IllegalStateException("a bug of branch " + name);
        }
        return "branch " + name;
    }

    @Override
    public PrepareAnswer prepare(DeciderTag tag) {
        lastResourceTag = tag;
        return prepare();
    }

    @Override
    public OnePhaseEnd decide(List<DecidedBranch> prepared) {
        branchesInDecision = prepared;
        return decide();
    }

    /** Returns the tag that was passed to {@code prepare}, which identifies the transaction's last resource. */
    public DeciderTag lastResourceTag() {
        return lastResourceTag;
    }

    /** Returns the prepared branches that this branch, as the last resource, was asked to store with the decision. */
    public List<DecidedBranch> branchesInDecision() {
        return branchesInDecision;
    }
}
