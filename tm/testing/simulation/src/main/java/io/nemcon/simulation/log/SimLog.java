package io.nemcon.simulation.log;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.DeferredSnapshots;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.SimNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The log as one incarnation of one node sees it. */
public final class SimLog implements ReplicatedLog {

    private static final long MILLI = 1_000_000;

    /** Number of missing entries from which a node may be sent a snapshot. */
    private static final int FAR_BEHIND = 30;

    /** Number of entries after which the replicas' states are compared. */
    public static final int STATE_EVERY = 25;

    /** Time after which a read without a leader fails. */
    private static final long READ_TIMEOUT_NS = 1_000 * MILLI;

    private final SimGroup group;
    private final Machine machine;
    private final Disk disk;
    private final String endpoint;
    private final Map<Integer, PendingEntry> own = new HashMap<>();

    /** Proposals whose fate is not known here. */
    private final List<PendingEntry> open = new ArrayList<>();

    /** Reads that wait until this many entries are applied. */
    private final Map<ReadCallback, Integer> reads = new LinkedHashMap<>();

    private @Nullable LogListener listener;

    /** The ledger's own listener, if a tree stands between it and this log. */
    private @Nullable LogListener ledger;

    private LogState state = new LogState(Role.CANDIDATE, 0, "");
    private boolean started;
    private boolean closed;

    /** Number of committed entries that are applied here. */
    private int applied;

    private boolean applying;

    SimLog(SimGroup group, Machine machine, Disk disk) {
        this.group = group;
        this.machine = machine;
        this.disk = disk;
        this.endpoint = SimNetwork.endpointOf(machine.name()).toString();
    }

    String name() {
        return machine.name();
    }

    Machine machine() {
        return machine;
    }

    boolean isUp() {
        return machine.isAlive() && !machine.isPaused() && !closed;
    }

    boolean isStarted() {
        return started && isUp();
    }

    @Override
    public void start(LogListener of) {
        listener = of;
        state = new LogState(Role.CANDIDATE, disk.term, "");
        machine.after(20 * MILLI, () -> {
            Disk.Saved saved = disk.snapshot;
            if (saved != null) {
                of.restoreSnapshot(saved.index(), saved.term(), ByteChunks.of(saved.bytes()));
                applied = saved.entries();
                machine.trace(() -> "restored its snapshot at index " + saved.index());
            }
            started = true;
            hold(disk.held);
        });
    }

    private LogListener listener() {
        LogListener now = listener;
        if (now == null) {
            throw new IllegalStateException(name() + ": the log is not started");
        }
        return now;
    }

    /**
     * Returns the log to give to a ledger that has a tree beside it. This log can then look at the ledger even if the
     * tree has failed.
     *
     * @param behindTree this log as the tree passes it on
     */
    public ReplicatedLog forLedger(ReplicatedLog behindTree) {
        return new ListenerTap(behindTree, started -> ledger = started);
    }

    private byte[] ledgerState() {
        return (ledger == null ? listener() : ledger).takeSnapshot().toByteArray();
    }

    // ---- entries

    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        if (machine.failsAt("propose")) {
            callback.failed(ProposeFailure.BUSY, "failed before the entry was taken");
            return;
        }
        if (closed || state.role() != Role.LEADER || state.term() != expectedTerm) {
            callback.failed(ProposeFailure.NOT_LEADER, "this node does not lead in term " + expectedTerm);
            return;
        }
        PendingEntry proposal = new PendingEntry(
                this, entry.clone(), callback, group.scheduler().nowNs(), machine.currentTimeMillis());
        open.add(proposal);
        if (group.leads(this, expectedTerm)) {
            group.propose(proposal);
        }
        // Otherwise nobody takes it, and this node learns that when it hears of the other leader.
    }

    /** Called by the group when this node's own proposal was committed at that position. */
    void committedHere(int position, PendingEntry proposal) {
        own.put(position, proposal);
        machine.after(group.networkNs(), () -> hold(position + 1));
    }

    /** Called when this many entries have reached the node, and are known to be committed. */
    private void hold(int entries) {
        disk.held = Math.max(disk.held, Math.min(entries, group.size()));
        if (started && !applying && applied < disk.held) {
            applying = true;
            machine.after(10_000, this::applyNext);
        }
        answerReads();
    }

    private void applyNext() {
        applying = false;
        while (!closed && applied < disk.held) {
            LogEntry entry = group.entry(applied);
            int position = applied;
            applied++;
            List<Result> results = listener().onCommitted(entry.index(), entry.term(), entry.bytes());
            if (applied % STATE_EVERY == 0) {
                showState();
            }
            PendingEntry mine = own.remove(position);
            if (mine != null && open.remove(mine)) {
                mine.callback.committed(entry.index(), results);
            }
        }
        answerReads();
    }

    private void showState() {
        group.observer().state(name(), applied, ledgerState());
        if (ledger != null) {
            takeSnapshot(saved -> group.observer().snapshot(name(), saved.entries(), saved.bytes()));
        }
    }

    // ---- snapshots

    @Override
    public void snapshot() {
        machine.after(0, this::saveSnapshot);
    }

    void saveSnapshot() {
        if (!closed && started && applied > 0) {
            takeSnapshot(saved -> {
                if (disk.snapshot == null || disk.snapshot.entries() <= saved.entries()) {
                    disk.snapshot = saved;
                }
            });
        }
    }

    /** Passes on a snapshot of the present state. With a tree that happens later, and never if the tree has failed. */
    private void takeSnapshot(Consumer<Disk.Saved> taken) {
        int entries = applied;
        LogEntry last = group.entry(entries - 1);
        Consumer<byte[]> encoded = bytes -> taken.accept(new Disk.Saved(entries, last.index(), last.term(), bytes));
        if (listener() instanceof DeferredSnapshots deferred) {
            deferred.beginSnapshot().thenAccept(bytes -> machine.after(0, () -> encoded.accept(bytes.toByteArray())));
        } else {
            encoded.accept(listener().takeSnapshot().toByteArray());
        }
    }

    /** Returns the state of this replica if it leads and has applied all committed entries; otherwise null. */
    public byte @Nullable [] stateWhenCaughtUp() {
        return isStarted() && state.role() == Role.LEADER && applied == group.size() ? ledgerState() : null;
    }

    private void install(Disk.Saved saved) {
        if (!isUp() || saved.entries() <= applied) {
            return; // it took a while to encode
        }
        machine.trace(() -> "is sent the snapshot at index " + saved.index());
        disk.snapshot = saved;
        disk.held = Math.max(disk.held, saved.entries());
        applied = saved.entries();
        own.clear();
        listener().restoreSnapshot(saved.index(), saved.term(), ByteChunks.of(saved.bytes()));
        hold(disk.held);
    }

    // ---- roles

    /** Called when the node was elected. It leads once it has applied everything. */
    void elected(long term) {
        if (closed || !group.leads(this, term)) {
            return;
        }
        if (state.role() == Role.LEADER) {
            stepDown(term); // it led before, and did not know that this is over
        }
        if (applied < group.size()) {
            hold(group.size());
            machine.after(MILLI, () -> elected(term));
            return;
        }
        group.observer().leads(name(), term);
        become(Role.LEADER, term, endpoint);
    }

    /** Called when another node was elected. This node learns that from a message, or by its own timeout. */
    void deposed(long newTerm, long staleNs) {
        long giveUpNs = group.scheduler().nowNs() + staleNs;
        machine.after(50 * MILLI + group.random().nextLong(400 * MILLI), () -> learnOfDeposition(newTerm, giveUpNs));
    }

    private void learnOfDeposition(long newTerm, long giveUpNs) {
        if (closed || state.role() != Role.LEADER || state.term() >= newTerm) {
            return;
        }
        if (group.scheduler().nowNs() < giveUpNs) {
            machine.after(50 * MILLI, () -> learnOfDeposition(newTerm, giveUpNs));
            return;
        }
        stepDown(state.term());
    }

    private void stepDown(long term) {
        become(Role.CANDIDATE, term, "");
    }

    /** Handles a message of the leader: who leads, in which term, and how many entries are committed. */
    void heard(SimLog from, long term, int committed) {
        if (closed || !started || term < state.term() || term < disk.term) {
            return;
        }
        if (state.role() == Role.LEADER) {
            return; // it is this leader itself, or a stale one, which learns of it in its own time: see deposed
        }
        become(Role.FOLLOWER, term, from.endpoint);
        if (committed - applied > FAR_BEHIND
                && group.random().nextInt(3) == 0
                && from.isStarted()
                && from.applied > applied) {
            from.takeSnapshot(this::install);
        } else {
            hold(committed);
        }
    }

    private void become(Role role, long term, String leader) {
        LogState next = new LogState(role, Math.max(term, disk.term), leader);
        if (next.equals(state)) {
            return;
        }
        boolean stepsDown = state.role() == Role.LEADER && role != Role.LEADER;
        state = next;
        disk.term = next.term();
        machine.trace(() -> "is " + role + " in term " + next.term());
        listener().onStateChange(next);
        if (stepsDown) {
            List<PendingEntry> unknown = List.copyOf(open);
            open.clear();
            own.clear();
            unknown.forEach(one -> one.callback.failed(ProposeFailure.UNKNOWN, "leadership was lost"));
        }
    }

    @Override
    public LogState state() {
        return state;
    }

    // ---- reads

    @Override
    public void readIndex(ReadCallback callback) {
        if (machine.failsAt("confirm a read")) {
            callback.failed("failed before the leader was asked");
            return;
        }
        int atLeast = group.size();
        long giveUpNs = group.scheduler().nowNs() + READ_TIMEOUT_NS;
        machine.after(2 * group.networkNs(), () -> confirm(callback, atLeast, giveUpNs));
    }

    private void confirm(ReadCallback callback, int atLeast, long giveUpNs) {
        SimLog leader = group.leader();
        boolean asked = leader != null
                && leader.isStarted()
                && leader.state.role() == Role.LEADER
                && group.leads(leader, leader.state.term())
                && group.reachesMajority(leader)
                && group.reaches(this, leader);
        boolean mayAsk = leader == this || state.role() != Role.LEADER;
        if (closed) {
            callback.failed("the log is closed");
        } else if (asked && mayAsk) {
            reads.put(callback, atLeast);
            answerReads();
            machine.after(READ_TIMEOUT_NS, () -> {
                if (reads.remove(callback) != null) {
                    callback.failed("this node is behind");
                }
            });
        } else if (group.scheduler().nowNs() >= giveUpNs) {
            callback.failed("no leadership could be confirmed");
        } else {
            machine.after(100 * MILLI, () -> confirm(callback, atLeast, giveUpNs));
        }
    }

    private void answerReads() {
        if (reads.isEmpty()) {
            return;
        }
        List<ReadCallback> ready = new ArrayList<>();
        reads.forEach((callback, atLeast) -> {
            if (applied >= atLeast) {
                ready.add(callback);
            }
        });
        ready.forEach(reads::remove);
        ready.forEach(this::answer);
    }

    private void answer(ReadCallback callback) {
        if (machine.failsAt("hear that a read is confirmed")) {
            callback.failed("failed after the leader had answered");
        } else {
            callback.ready();
        }
    }

    // ---- the rest

    /** Empty, since all nodes of a world have the same software: there is nothing to raise. */
    @Override
    public Map<String, Integer> versionsOfOthers() {
        return Map.of();
    }

    @Override
    public boolean execute(Runnable action) {
        if (closed) {
            return false;
        }
        machine.after(0, () -> {
            if (!closed) {
                action.run();
            }
        });
        return true;
    }

    @Override
    public void close() {
        closed = true;
        List<PendingEntry> unknown = List.copyOf(open);
        open.clear();
        unknown.forEach(one -> one.callback.failed(ProposeFailure.UNKNOWN, "the log is closed"));
    }
}
