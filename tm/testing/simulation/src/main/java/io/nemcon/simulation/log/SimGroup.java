package io.nemcon.simulation.log;

import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.Scheduler;
import io.nemcon.simulation.network.Weather;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The true state of a replicated log and its nodes: committed entries, the real leader, and entries under way.
 * Consensus itself is not simulated, only what it guarantees (Raft 5, 8): there is one leader for each term; a
 * committed entry stays; a leader has every committed entry; of a lost leader's last entries, the next one keeps a
 * prefix.
 */
public final class SimGroup {

    /** Observes the nodes. Must change nothing. */
    public interface Observer {

        /** A node becomes leader, whatever it and the others know. */
        void elected(String node);

        /** A node is told that it leads. */
        void leads(String node, long term);

        /** The state of a node's ledger after {@code applied} entries. */
        void state(String node, int applied, byte[] snapshot);

        /** The whole snapshot of a node that has a tree, after {@code applied} entries. */
        void snapshot(String node, int applied, byte[] snapshot);
    }

    private static final long MILLI = 1_000_000;

    /**
     * How often the group looks whether there is a leader, and the leader tells the others how many entries are
     * committed.
     */
    private static final long BEAT_NS = 100 * MILLI;

    /** Time without a leader that reaches a majority, after which there is an election. */
    private static final long TIMEOUT_NS = 500 * MILLI;

    private final Scheduler scheduler;
    private final Weather weather;
    private final SplittableRandom random;
    private final Consumer<LogEntry> onCommitted;
    private final Observer observer;
    private final Map<String, Disk> disks = new LinkedHashMap<>();
    private final Map<String, SimLog> nodes = new LinkedHashMap<>();
    private final List<LogEntry> truth = new ArrayList<>();
    private final Deque<PendingEntry> underWay = new ArrayDeque<>();

    private @Nullable SimLog leader;
    private long term;
    private long nextIndex = 1;
    private long leaderlessSinceNs;
    private boolean electing;

    /**
     * Chance, in per cent, that the next leader has an entry that the lost one had under way. Decreases from entry to
     * entry.
     */
    private int survivalPercent = 50;

    /** How long a deposed leader may still believe that it leads, after the others could tell it. */
    private long staleNs;

    /** @param onCommitted gets every entry at the moment when it becomes durable on a majority */
    public SimGroup(
            Scheduler scheduler,
            Weather weather,
            SplittableRandom random,
            List<String> names,
            Consumer<LogEntry> onCommitted,
            Observer observer) {
        this.scheduler = scheduler;
        this.weather = weather;
        this.random = random;
        this.onCommitted = onCommitted;
        this.observer = observer;
        names.forEach(name -> disks.put(name, new Disk()));
        scheduler.after(BEAT_NS, this::beat);
    }

    /** Returns the log for one incarnation of a node. */
    public SimLog open(Machine machine) {
        SimLog log = new SimLog(this, machine, diskOf(machine.name()));
        nodes.put(machine.name(), log);
        return log;
    }

    private Disk diskOf(String name) {
        Disk disk = disks.get(name);
        if (disk == null) {
            throw new IllegalArgumentException(name + " is no node of this group");
        }
        return disk;
    }

    /** Returns the name of the real leader; null while there is none. */
    public @Nullable String leaderName() {
        return leader == null ? null : leader.name();
    }

    public long committed() {
        return truth.size();
    }

    /**
     * For faults: sets what becomes of a lost leader's entries, and how long that leader believes that it still leads.
     */
    public void misbehave(int percentOfEntriesSurvive, long leadersStayStaleNs) {
        survivalPercent = percentOfEntriesSurvive;
        staleNs = leadersStayStaleNs;
    }

    /** Elects another node although nothing is wrong with the leader. */
    public void depose() {
        if (leader != null && !electing) {
            elect(leader);
        }
    }

    /** Makes this node take a snapshot. */
    public void snapshot(String name) {
        SimLog log = nodes.get(name);
        if (log != null && log.isUp()) {
            log.machine().after(0, log::saveSnapshot);
        }
    }

    /** Returns the real leader; null while there is none. */
    public @Nullable SimLog leader() {
        return leader;
    }

    // ---- for the nodes

    Observer observer() {
        return observer;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    SplittableRandom random() {
        return random;
    }

    LogEntry entry(int position) {
        return truth.get(position);
    }

    int size() {
        return truth.size();
    }

    long term() {
        return term;
    }

    boolean leads(SimLog log, long inTerm) {
        return leader == log && term == inTerm;
    }

    boolean reaches(SimLog from, SimLog to) {
        return from == to || to.isUp() && weather.isOpenBothWays(from.name(), to.name());
    }

    boolean hearsFrom(SimLog from, SimLog to) {
        return weather.isOpen(from.name(), to.name());
    }

    boolean reachesMajority(SimLog log) {
        if (!log.isUp()) {
            return false;
        }
        int reached = 0;
        for (SimLog other : nodes.values()) {
            if (reaches(log, other)) {
                reached++;
            }
        }
        return 2 * reached > disks.size();
    }

    long networkNs() {
        return weather.delayNs();
    }

    /** Returns the time for a write that is forced to disk on a majority. */
    private long diskNs() {
        return 200_000 + random.nextLong(random.nextInt(20) == 0 ? 30 * MILLI : MILLI);
    }

    /** Called by the leader. */
    void propose(PendingEntry proposal) {
        underWay.add(proposal);
        long ofTerm = term;
        scheduler.after(diskNs() + networkNs() + networkNs(), () -> replicated(proposal, ofTerm));
    }

    private void replicated(PendingEntry proposal, long ofTerm) {
        if (!leads(proposal.proposer, ofTerm) || proposal.durable) {
            return; // the next leader has decided its fate
        }
        if (!reachesMajority(proposal.proposer)) {
            scheduler.after(BEAT_NS, () -> replicated(proposal, ofTerm));
            return;
        }
        proposal.durable = true;
        while (!underWay.isEmpty() && underWay.peek().durable) {
            commit(underWay.remove(), term);
        }
    }

    private void commit(PendingEntry proposal, long ofTerm) {
        LogEntry entry = new LogEntry(nextIndex++, ofTerm, proposal.bytes, proposal.proposedNs, proposal.wallMs);
        truth.add(entry);
        onCommitted.accept(entry);
        SimLog proposer = proposal.proposer;
        if (leader == proposer) {
            proposer.committedHere(truth.size() - 1, proposal);
            tellFollowers(proposer);
        }
    }

    private void tellFollowers(SimLog from) {
        long ofTerm = term;
        int size = truth.size();
        for (SimLog other : nodes.values()) {
            if (other != from && hearsFrom(from, other) && from.isUp()) {
                other.machine().after(networkNs(), () -> other.heard(from, ofTerm, size));
            }
        }
    }

    // ---- elections

    private void beat() {
        SimLog now = leader;
        if (now != null && reachesMajority(now)) {
            leaderlessSinceNs = scheduler.nowNs();
            tellFollowers(now);
        } else if (!electing && scheduler.nowNs() - leaderlessSinceNs > TIMEOUT_NS) {
            elect(now);
        }
        scheduler.after(BEAT_NS, this::beat);
    }

    private void elect(@Nullable SimLog old) {
        List<SimLog> candidates = new ArrayList<>();
        for (SimLog log : nodes.values()) {
            if (log != old && log.isStarted() && reachesMajority(log)) {
                candidates.add(log);
            }
        }
        if (candidates.isEmpty()) {
            return;
        }
        electing = true;
        SimLog candidate = candidates.get(random.nextInt(candidates.size()));
        scheduler.after(networkNs() + random.nextLong(200 * MILLI), () -> {
            electing = false;
            if (leader == old && reachesMajority(candidate)) {
                won(candidate, old);
            }
        });
    }

    private void won(SimLog next, @Nullable SimLog old) {
        long oldTerm = term;
        leader = null;
        while (!underWay.isEmpty() && underWay.peek().proposer != next && random.nextInt(100) < survivalPercent) {
            commit(underWay.remove(), oldTerm); // the next leader has it, and commits it with its own first entry
        }
        underWay.clear();
        term += 1 + random.nextInt(2);
        leader = next;
        observer.elected(next.name());
        nextIndex++; // the log engine's own entry
        leaderlessSinceNs = scheduler.nowNs();
        long ofTerm = term;
        scheduler.trace("group", () -> next.name() + " leads in term " + ofTerm);
        next.machine().after(0, () -> next.elected(ofTerm));
        if (old != null && old != next) {
            old.deposed(ofTerm, staleNs);
        }
        tellFollowers(next);
    }
}
