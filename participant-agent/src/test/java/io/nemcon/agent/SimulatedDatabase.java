package io.nemcon.agent;

import io.nemcon.agent.internal.OnlyResource;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** An in-memory database with prepared branches, commit markers and error injection. Thread-safe. */
final class SimulatedDatabase implements RecoverableResource, OnlyResource {

    private final ResourceName name;
    private final Map<String, Listed> preparedBranches = new LinkedHashMap<>();
    private final Map<BranchId, Testimony> statusByBranch = new ConcurrentHashMap<>();
    final Map<BranchId, Long> commitMarkerAgesMs = new ConcurrentHashMap<>();
    final List<String> receivedCommands = new CopyOnWriteArrayList<>();
    final ConcurrentLinkedQueue<String> injectedErrors = new ConcurrentLinkedQueue<>();
    final AtomicInteger scansToFail = new AtomicInteger();
    final AtomicInteger scanCount = new AtomicInteger();
    final AtomicReference<@Nullable Long> nextTransactionNumber = new AtomicReference<>();
    private final AtomicLong lastTransactionNumber = new AtomicLong();
    volatile boolean hasCommitMarkers = true;
    volatile boolean commitsDurably = true;
    volatile String identity = "";
    volatile String permanentError = "";
    volatile boolean identityUnverifiable;
    volatile boolean onlyResource;

    /** Called for each check of a commit marker. */
    volatile Runnable onMarkerCheck = () -> {};

    /** Called for each batch of commit markers that is deleted. */
    volatile Runnable onMarkersRemoved = () -> {};

    SimulatedDatabase(String name) {
        this.name = new ResourceName(name);
    }

    synchronized void prepare(BranchId branch, long agoMs) {
        preparedBranches.put(branch.toString(), new Listed(branch, branch.toString(), agoMs));
        statusByBranch.put(branch, Testimony.IN_PROGRESS);
    }

    /** Prepares a branch that records which last resource, if any, decides its transaction. */
    synchronized void prepare(BranchId branch, DeciderTag lastResourceTag) {
        preparedBranches.put(branch.toString(), new Listed(branch, branch.toString(), 0, false, lastResourceTag));
        statusByBranch.put(branch, Testimony.IN_PROGRESS);
    }

    synchronized void prepareForeign(String text) {
        preparedBranches.put(text, new Listed(null, text, 3_600_000));
    }

    /** Removes the branch from the prepared list, and sets the status that its commit marker shows from now on. */
    synchronized void removePreparedAndSetStatus(BranchId branch, Testimony status) {
        preparedBranches.remove(branch.toString());
        statusByBranch.put(branch, status);
    }

    synchronized boolean isPrepared(String text) {
        return preparedBranches.containsKey(text);
    }

    @Override
    public boolean isOnlyResource() {
        return onlyResource;
    }

    @Override
    public ResourceName name() {
        return name;
    }

    @Override
    public synchronized List<Listed> prepared() throws ResourceUnreachableException {
        scanCount.incrementAndGet();
        if (scansToFail.get() > 0) {
            scansToFail.decrementAndGet();
            throw new ResourceUnreachableException(name + " does not answer", new IOException("refused"));
        }
        return List.copyOf(preparedBranches.values());
    }

    @Override
    public String commit(Listed branch) {
        return completeBranch("commit", branch, Testimony.COMMITTED);
    }

    @Override
    public boolean commitsDurably(Listed branch) {
        return commitsDurably;
    }

    @Override
    public String rollback(Listed branch) {
        return completeBranch("rollback", branch, Testimony.ROLLED_BACK);
    }

    private String completeBranch(String command, Listed branch, Testimony status) {
        receivedCommands.add(command + " " + branch.text());
        if (!permanentError.isEmpty()) {
            return permanentError;
        }
        String injectedError = injectedErrors.poll();
        if (injectedError != null && injectedError.startsWith("not done")) {
            return injectedError;
        }
        removePreparedAndSetStatus(Objects.requireNonNull(branch.branch()), status);
        return injectedError == null ? "" : injectedError;
    }

    @Override
    public Testimony ask(BranchId branch, Witness marker) {
        onMarkerCheck.run();
        return statusByBranch.getOrDefault(branch, Testimony.UNKNOWN);
    }

    /** Adds the commit marker row of a branch that committed {@code agoMs} ago. */
    void addCommitMarker(BranchId branch, long agoMs) {
        commitMarkerAgesMs.put(branch, agoMs);
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) {
        return commitMarkerAgesMs.entrySet().stream()
                .limit(max)
                .map(row -> new WitnessedBranch(row.getKey(), row.getValue()))
                .toList();
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) {
        branches.forEach(commitMarkerAgesMs::remove);
        onMarkersRemoved.run();
    }

    /** The decision records, which say whether this database committed each transaction as its last resource. */
    final Map<Gtrid, Boolean> committedByGtrid = new ConcurrentHashMap<>();

    volatile boolean decisionLookupsFail;

    /** The transactions whose decision lookup fails. */
    final Set<Gtrid> unresolvableGtrids = ConcurrentHashMap.newKeySet();

    volatile boolean oldDecisionsUnreadable;
    volatile boolean listDecisionsAsOld;

    /** Replaces {@link #committedByGtrid} if it is set before the database is registered. */
    volatile @Nullable DecisionRecords decisionRecords;

    @Override
    public DecisionRecords decisions() {
        DecisionRecords own = decisionRecords;
        return own != null ? own : RecoverableResource.super.decisions();
    }

    @Override
    public boolean decidedToCommit(Gtrid gtrid) throws ResourceUnreachableException {
        if (decisionLookupsFail || unresolvableGtrids.contains(gtrid)) {
            throw new ResourceUnreachableException("it can't tell", new IllegalStateException("as a test wants it"));
        }
        Boolean recorded = committedByGtrid.putIfAbsent(gtrid, false);
        return recorded != null && recorded;
    }

    @Override
    public List<NotedDecision> oldDecisions(GroupId group, int max) throws ResourceUnreachableException {
        if (oldDecisionsUnreadable) {
            throw new ResourceUnreachableException(
                    "permission denied", new IllegalStateException("as a test wants it"));
        }
        return !listDecisionsAsOld
                ? List.of()
                : committedByGtrid.entrySet().stream()
                        .map(one -> new NotedDecision(one.getKey(), one.getValue(), 60_000))
                        .toList();
    }

    @Override
    public void removeDecisions(List<Gtrid> gtrids) {
        gtrids.forEach(committedByGtrid::remove);
    }

    @Override
    public boolean mayBeSetBack() {
        return nextTransactionNumber.get() != null;
    }

    @Override
    public long position() {
        Long preset = nextTransactionNumber.getAndSet(null);
        lastTransactionNumber.set(preset == null ? lastTransactionNumber.get() + 1 : preset);
        return lastTransactionNumber.get();
    }

    @Override
    public boolean mayBeMistaken() {
        return identityUnverifiable;
    }

    @Override
    public String database() {
        return identity;
    }

    /** The permanent error is reported only after the first commit or rollback has been attempted. */
    @Override
    public String hindrance() {
        return receivedCommands.isEmpty() ? "" : permanentError;
    }

    @Override
    public boolean hasWitness() {
        return hasCommitMarkers;
    }

    @Override
    public void close() {}
}
