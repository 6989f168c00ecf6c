package io.nemcon.agent;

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

/** A database with prepared branches and witnesses, whose answers can be spoiled. Thread-safe. */
final class SimulatedDatabase implements RecoverableResource {

    private final ResourceName name;
    private final Map<String, Listed> prepared = new LinkedHashMap<>();
    private final Map<BranchId, Testimony> witnesses = new ConcurrentHashMap<>();
    final Map<BranchId, Long> rows = new ConcurrentHashMap<>();
    final List<String> commands = new CopyOnWriteArrayList<>();
    final ConcurrentLinkedQueue<String> spoiledAnswers = new ConcurrentLinkedQueue<>();
    final AtomicInteger unreachableTimes = new AtomicInteger();
    final AtomicInteger listings = new AtomicInteger();
    final AtomicReference<@Nullable Long> position = new AtomicReference<>();
    private final AtomicLong number = new AtomicLong();
    volatile boolean witnessed = true;
    volatile String database = "";
    volatile String hindrance = "";
    volatile boolean mayBeMistaken;

    /** Called for each check of a commit marker. */
    volatile Runnable onAsk = () -> {};

    /** Called for each batch of commit markers that is deleted. */
    volatile Runnable onRemove = () -> {};

    SimulatedDatabase(String name) {
        this.name = new ResourceName(name);
    }

    synchronized void prepare(BranchId branch, long agoMs) {
        prepared.put(branch.toString(), new Listed(branch, branch.toString(), agoMs));
        witnesses.put(branch, Testimony.IN_PROGRESS);
    }

    /** Prepares a branch that records who decides. */
    synchronized void prepare(BranchId branch, DeciderTag decider) {
        prepared.put(branch.toString(), new Listed(branch, branch.toString(), 0, false, decider));
        witnesses.put(branch, Testimony.IN_PROGRESS);
    }

    synchronized void prepareForeign(String text) {
        prepared.put(text, new Listed(null, text, 3_600_000));
    }

    /** The branch is gone from the list, and this is what its witness says from now on. */
    synchronized void settle(BranchId branch, Testimony status) {
        prepared.remove(branch.toString());
        witnesses.put(branch, status);
    }

    synchronized boolean isPrepared(String text) {
        return prepared.containsKey(text);
    }

    @Override
    public ResourceName name() {
        return name;
    }

    @Override
    public synchronized List<Listed> prepared() throws ResourceUnreachableException {
        listings.incrementAndGet();
        if (unreachableTimes.get() > 0) {
            unreachableTimes.decrementAndGet();
            throw new ResourceUnreachableException(name + " does not answer", new IOException("refused"));
        }
        return List.copyOf(prepared.values());
    }

    @Override
    public String commit(Listed branch) {
        return end("commit", branch, Testimony.COMMITTED);
    }

    @Override
    public String rollback(Listed branch) {
        return end("rollback", branch, Testimony.ROLLED_BACK);
    }

    private String end(String command, Listed branch, Testimony status) {
        commands.add(command + " " + branch.text());
        if (!hindrance.isEmpty()) {
            return hindrance;
        }
        String spoiled = spoiledAnswers.poll();
        if (spoiled != null && spoiled.startsWith("not done")) {
            return spoiled;
        }
        settle(Objects.requireNonNull(branch.branch()), status);
        return spoiled == null ? "" : spoiled;
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) {
        onAsk.run();
        return witnesses.getOrDefault(branch, Testimony.UNKNOWN);
    }

    /** A row of a branch that committed so long ago. */
    void leaveWitness(BranchId branch, long agoMs) {
        rows.put(branch, agoMs);
    }

    @Override
    public List<WitnessedBranch> oldWitnesses(GroupId group, int max) {
        return rows.entrySet().stream()
                .limit(max)
                .map(row -> new WitnessedBranch(row.getKey(), row.getValue()))
                .toList();
    }

    @Override
    public void removeWitnesses(GroupId group, List<BranchId> branches) {
        branches.forEach(rows::remove);
        onRemove.run();
    }

    /** What it has noted of transactions: whether it committed them. */
    final Map<Gtrid, Boolean> decisions = new ConcurrentHashMap<>();

    volatile boolean decidesNothingNow;

    /** Transactions of which it can't tell whether it committed them. */
    final Set<Gtrid> untold = ConcurrentHashMap.newKeySet();

    volatile boolean notesAreSecret;
    volatile boolean notesAreOld;

    /** Takes the place of the simple decisions below, if it is set before the database is registered. */
    volatile @Nullable DecisionRecords records;

    @Override
    public DecisionRecords decisions() {
        DecisionRecords own = records;
        return own != null ? own : RecoverableResource.super.decisions();
    }

    @Override
    public boolean decidedToCommit(Gtrid gtrid) throws ResourceUnreachableException {
        if (decidesNothingNow || untold.contains(gtrid)) {
            throw new ResourceUnreachableException("it can't tell", new IllegalStateException("as a test wants it"));
        }
        Boolean noted = decisions.putIfAbsent(gtrid, false);
        return noted != null && noted;
    }

    @Override
    public List<NotedDecision> oldDecisions(GroupId group, int max) throws ResourceUnreachableException {
        if (notesAreSecret) {
            throw new ResourceUnreachableException(
                    "permission denied", new IllegalStateException("as a test wants it"));
        }
        return !notesAreOld
                ? List.of()
                : decisions.entrySet().stream()
                        .map(one -> new NotedDecision(one.getKey(), one.getValue(), 60_000))
                        .toList();
    }

    @Override
    public void removeDecisions(List<Gtrid> gtrids) {
        gtrids.forEach(decisions::remove);
    }

    @Override
    public boolean mayBeSetBack() {
        return position.get() != null;
    }

    @Override
    public long position() {
        Long told = position.getAndSet(null);
        number.set(told == null ? number.get() + 1 : told);
        return number.get();
    }

    @Override
    public boolean mayBeMistaken() {
        return mayBeMistaken;
    }

    @Override
    public String database() {
        return database;
    }

    /** Found out at the first command. */
    @Override
    public String hindrance() {
        return commands.isEmpty() ? "" : hindrance;
    }

    @Override
    public boolean hasWitness() {
        return witnessed;
    }

    @Override
    public void close() {}
}
