package io.nemcon.simulation.database;

import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.database.DatabaseTap.Hand;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.Scheduler;
import io.nemcon.simulation.network.Weather;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A server with one database of bank accounts. Commands run one at a time; a command for a locked account waits. When
 * the server dies, its connections are lost, and everything that is neither prepared nor committed.
 */
public final class SimDatabase {

    private static final long MILLI = 1_000_000;
    private static final long BLINK_NS = 30 * MILLI;
    private static final long LOCK_TIMEOUT_NS = 1_500 * MILLI;

    /** How often the server looks at its clients. A close that the network has lost is sent again within that time. */
    private static final long LOOK_NS = 4_000 * MILLI;

    /**
     * After how long the timeouts that Nemcon sets end a client that the server does not hear: in PostgreSQL at the
     * earliest and at the latest, and in MySQL and MariaDB.
     */
    private static final long[] SILENCE_LIMITS_NS = {20_000 * MILLI, 40_000 * MILLI, 70_000 * MILLI};

    private record Waiting(SimBackend backend, int account, long delta, CompletableFuture<Long> answer) {}

    private final ResourceName name;
    private final Scheduler scheduler;
    private final Weather weather;
    private final SplittableRandom random;
    private final DatabaseTap tap;
    private final Mischief mischief;
    private final SimUndoLog undoLog;
    private final SimDecisionTable decisions;
    private final Administrator person;
    private final SimStandby standby;
    private final Map<Long, SimBackend> backends = new TreeMap<>();
    private final Map<Integer, Work> locks = new HashMap<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private BiConsumer<Trigger.Point, Machine> triggerListener = (point, client) -> {};
    private Store store;
    private boolean restoresAtDecision;
    private boolean restored;
    private @Nullable Store backup;
    private @Nullable Machine machine;
    private long nextBackend = 1;

    /** Number of the server's current incarnation. */
    private int incarnation;

    /** Number of the server's history, which a restore or a promotion raises. */
    private int timeline;

    /** The next transaction's number in this incarnation of the server. */
    private long nextXid;

    public SimDatabase(
            String name,
            Scheduler scheduler,
            Weather weather,
            SplittableRandom random,
            int accounts,
            long balance,
            DatabaseTap tap) {
        this.name = new ResourceName(name);
        this.scheduler = scheduler;
        this.weather = weather;
        this.random = random;
        this.tap = tap;
        this.mischief = new Mischief(random.split());
        this.undoLog = new SimUndoLog(this, tap);
        this.decisions = new SimDecisionTable(this, tap);
        this.person = new Administrator(this, random);
        this.standby = new SimStandby(this, tap, random.nextInt(3) == 0);
        this.store = new Store(accounts, balance);
        start();
    }

    public ResourceName name() {
        return name;
    }

    Weather weather() {
        return weather;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    public Mischief mischief() {
        return mischief;
    }

    /** Returns the person who may end its prepared branches by hand. */
    public Administrator person() {
        return person;
    }

    public SimStandby standby() {
        return standby;
    }

    /** Returns the undo log, for branches in undo mode. */
    SimUndoLog undoLog() {
        return undoLog;
    }

    /** Returns the decision table, for branches that decide their transactions. */
    SimDecisionTable decisions() {
        return decisions;
    }

    /** Whether it knows if it decided the transaction. A restored one may have lost that. */
    public boolean canTellOf(Gtrid gtrid) {
        return decisions.canTell(gtrid);
    }

    Store store() {
        return store;
    }

    /** Sets the listener that is called when a client of this database reaches a trigger point. */
    public void onTriggerPoint(BiConsumer<Trigger.Point, Machine> listener) {
        triggerListener = listener;
    }

    void reached(Trigger.Point point, Machine client) {
        triggerListener.accept(point, client);
    }

    // ---- its incarnations

    public boolean isUp() {
        return machine != null && machine.isAlive();
    }

    public @Nullable Machine machine() {
        return machine;
    }

    public void start() {
        if (isUp()) {
            return;
        }
        Machine started = new Machine(name.value(), scheduler, random.split(), 0);
        machine = started;
        incarnation++;
        nextXid = store.nextXid;
        locks.clear();
        store.prepared.values().forEach(work -> work.changes.keySet().forEach(account -> locks.put(account, work)));
        started.after(LOOK_NS, () -> lookForLostClients(started));
    }

    /** Returns the number of the current incarnation. */
    int incarnation() {
        return incarnation;
    }

    int timeline() {
        return timeline;
    }

    /** Kills the server, with its connections and everything that is not durable. */
    public void crash() {
        Machine dying = machine;
        if (dying == null || !dying.isAlive()) {
            return;
        }
        dying.trace(() -> "the server dies");
        dying.kill();
        List.copyOf(backends.values()).forEach(backend -> {
            backend.end();
            Work work = backend.work;
            if (work != null && work.state == Work.State.OPEN) {
                work.state = Work.State.OVER;
                standby.report(work.branch, to -> to.rolledBack(this, work.branch, Hand.NOBODY, ""));
            }
        });
        backends.clear();
        waiting.clear();
        locks.clear();
    }

    public void takeBackup() {
        standby.catchUp();
        backup = store.copy();
    }

    public void restoreAtNextDecision() {
        takeBackup();
        restoresAtDecision = true;
    }

    public void cancelRestoreAtNextDecision() {
        restoresAtDecision = false;
    }

    /** The database has just committed as the last resource. */
    void afterDecision() throws DatabaseException {
        if (restoresAtDecision) {
            restoreBackup();
            scheduler.after(BLINK_NS, this::start);
            throw new DatabaseException(Kind.LOST, "the server died");
        }
    }

    /** Crashes the server, and replaces the content of its disk by the backup. */
    public void restoreBackup() {
        Store older = backup;
        if (older == null) {
            return;
        }
        backup = null;
        restoresAtDecision = false;
        standby.catchUp();
        decisions.noteLostBy(older);
        replaceBy(older, "is restored from an older copy of itself");
        restored = true;
        tap.restored(this);
    }

    public boolean wasRestored() {
        return restored;
    }

    /** Crashes the server. The one that replaces it goes on with numbers that the old one has not given out. */
    void replaceBy(Store older, String what) {
        crash();
        older.nextXid = Math.max(older.nextXid, nextXid + 1_000);
        store = older.copy();
        timeline++;
        scheduler.trace(name.value(), () -> what);
    }

    /** Whether a machine has vanished during a transaction, and the server has not ended that connection yet. */
    public boolean hasWorkOfVanishedClient() {
        return backends.values().stream()
                .anyMatch(backend ->
                        backend.client.hasVanished() && backend.work != null && backend.work.state != Work.State.OVER);
    }

    private void lookForLostClients(Machine server) {
        for (SimBackend backend : List.copyOf(backends.values())) {
            boolean heard =
                    !backend.client.hasVanished() && weather.isOpenBothWays(backend.client.name(), name.value());
            backend.silentNs = heard ? 0 : backend.silentNs + LOOK_NS;
            boolean closed = backend.abandoned || !backend.client.isAlive();
            if (heard ? closed : backend.silentNs >= SILENCE_LIMITS_NS[(int) (backend.id % SILENCE_LIMITS_NS.length)]) {
                end(backend.id);
            }
        }
        server.after(LOOK_NS, () -> lookForLostClients(server));
    }

    // ---- connections

    SimBackend connect(Machine client) {
        SimBackend backend = new SimBackend(nextBackend++, client);
        backends.put(backend.id, backend);
        return backend;
    }

    /** Ends a connection that was lost or terminated. What it has prepared stays. */
    void end(long id) {
        SimBackend backend = backends.remove(id);
        if (backend == null) {
            return;
        }
        backend.end();
        Work work = backend.work;
        if (work != null && work.state == Work.State.OPEN) {
            abort(work, Hand.NOBODY, "");
        }
        waiting.removeIf(one -> one.backend() == backend);
    }

    boolean isConnected(long id) {
        return backends.containsKey(id);
    }

    /** Terminates all connections. */
    public void endAllConnections() {
        List.copyOf(backends.keySet()).forEach(this::end);
    }

    // ---- work

    void begin(SimBackend backend, BranchId branch) {
        backend.work = new Work(branch);
    }

    CompletableFuture<Long> add(SimBackend backend, int account, long delta) {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        Waiting one = new Waiting(backend, account, delta, answer);
        if (!tryAdd(one)) {
            waiting.add(one);
            Machine server = machine;
            if (server != null) {
                server.after(LOCK_TIMEOUT_NS, () -> {
                    if (waiting.remove(one)) {
                        answer.completeExceptionally(
                                new DatabaseException(Kind.REFUSED, "account " + account + " is locked for long"));
                    }
                });
            }
        }
        return answer;
    }

    private boolean tryAdd(Waiting one) {
        Work work = one.backend().work;
        if (work == null || work.state != Work.State.OPEN) {
            one.answer().completeExceptionally(new DatabaseException(Kind.REFUSED, "there is no open transaction"));
            return true;
        }
        Work holder = locks.get(one.account());
        if (holder != null && holder != work || store.undo.guardOf(one.account()) != null) {
            return false;
        }
        if (!work.wrote()) {
            work.xid = nextXid++;
            tap.wrote(this, work.branch);
        }
        locks.put(one.account(), work);
        work.changes.merge(one.account(), one.delta(), Long::sum);
        one.answer().complete(store.balances[one.account()] + work.changes.getOrDefault(one.account(), 0L));
        return true;
    }

    /** The ids of connections are never given out twice, so the name is enough to identify the server. */
    ServerWaits lockWaits() {
        Map<Long, List<LockHolder>> blockers = new TreeMap<>();
        for (Waiting one : waiting) {
            Work holder = locks.get(one.account());
            if (holder != null && holder.state == Work.State.PREPARED) {
                blockers.put(one.backend().id, List.of(new LockHolder.Transaction(holder.branch.gtrid())));
            } else if (holder != null) {
                backends.values().stream()
                        .filter(backend -> backend.work == holder)
                        .forEach(backend -> blockers.put(
                                one.backend().id, List.of(new LockHolder.Connection(name.value(), backend.id))));
            }
        }
        return new ServerWaits(name.value(), 0, blockers);
    }

    long read(int account) {
        return store.balances[account];
    }

    /** Reads an account for a branch. */
    long read(SimBackend backend, int account) {
        Work reader = backend.work;
        BranchId undecided = store.undo.guardOf(account);
        if (account >= accounts() && reader != null && undecided != null) {
            tap.saw(this, reader.branch, undecided);
        }
        return store.balances[account];
    }

    void write(int account, long balance) {
        store.balances[account] = balance;
    }

    /** Returns the witness of an open transaction; 0 if it wrote nothing. */
    long xid(SimBackend backend) {
        Work work = backend.work;
        return work == null ? 0 : work.xid;
    }

    /** Prepares the open transaction. Returns its witness; 0 if it wrote nothing, and so is over. */
    long prepare(SimBackend backend, String gid) throws DatabaseException {
        Work work = openWork(backend);
        if (!work.wrote()) {
            work.state = Work.State.OVER;
            return 0;
        }
        work.state = Work.State.PREPARED;
        work.gid = gid;
        store.prepared.put(gid, work);
        store.touched(work.xid);
        standby.report(work.branch, to -> to.prepared(this, work.branch));
        person.lookAgain();
        return work.xid;
    }

    void commit(SimBackend backend) throws DatabaseException {
        diesAtCommit();
        commit(openWork(backend), Hand.OWN_CONNECTION, backend.client.name());
    }

    /** Called before the commit of an open transaction. Kills the server if it is to die at this one. */
    void diesAtCommit() throws DatabaseException {
        if (mischief.diesAtCommit()) {
            crash();
            scheduler.after(BLINK_NS, this::start);
            throw new DatabaseException(Kind.LOST, "the server died");
        }
    }

    void rollback(SimBackend backend) {
        Work work = backend.work;
        if (work != null && work.state == Work.State.OPEN) {
            abort(work, Hand.OWN_CONNECTION, backend.client.name());
        }
    }

    static Work openWork(SimBackend backend) throws DatabaseException {
        Work work = backend.work;
        if (work == null || work.state != Work.State.OPEN) {
            throw new DatabaseException(Kind.REFUSED, "there is no open transaction");
        }
        return work;
    }

    // ---- prepared branches

    /** A prepared branch as the server lists it. */
    record Row(BranchId branch, String gid, long xid) {}

    List<Row> prepared() {
        List<Row> rows = new ArrayList<>();
        store.prepared.forEach((gid, work) -> rows.add(new Row(work.branch, gid, work.xid)));
        return rows;
    }

    /** Returns the same list to a process that looks for what is left to be done. */
    List<Row> list(SimBackend reader) {
        tap.listed(this, reader.client.name());
        return prepared();
    }

    boolean finish(String gid, Decision decision, SimBackend by) throws DatabaseException {
        if (decision == Decision.COMMIT) {
            commitPrepared(gid, by.client.name());
        } else {
            rollbackPrepared(gid, by.client.name());
        }
        return true;
    }

    void commitPrepared(String gid, String process) throws DatabaseException {
        commit(take(gid), Hand.GROUP, process);
    }

    void rollbackPrepared(String gid, String process) throws DatabaseException {
        abort(take(gid), Hand.GROUP, process);
    }

    private Work take(String gid) throws DatabaseException {
        Work work = store.prepared.get(gid);
        if (work == null) {
            throw new DatabaseException(Kind.NOT_PREPARED, "no prepared transaction " + gid);
        }
        return work;
    }

    /**
     * Whether the connection that did the branch's work still exists. Some servers then let no other one end the
     * branch.
     */
    boolean ownerConnected(String gid) {
        Work work = store.prepared.get(gid);
        for (SimBackend backend : backends.values()) {
            if (work != null && backend.work == work) {
                return true;
            }
        }
        return false;
    }

    /** Returns the outcome of a numbered transaction. */
    Testimony status(long xid) {
        Store.Ended ended = store.ends.get(xid);
        if (ended != null) {
            return ended == Store.Ended.COMMITTED ? Testimony.COMMITTED : Testimony.ROLLED_BACK;
        }
        for (Work work : store.prepared.values()) {
            if (work.xid == xid) {
                return Testimony.IN_PROGRESS;
            }
        }
        for (SimBackend backend : backends.values()) {
            if (backend.work != null && backend.work.xid == xid && backend.work.state == Work.State.OPEN) {
                return Testimony.IN_PROGRESS;
            }
        }
        // a number that the disk has passed, and that left no trace, is one of a transaction lost in a crash
        return xid < store.nextXid ? Testimony.ROLLED_BACK : Testimony.UNKNOWN;
    }

    // ---- ends

    void commit(Work work, Hand hand, String process) {
        commitChanges(work);
        if (work.wrote()) {
            standby.report(work.branch, to -> to.committed(this, work.branch, hand, process));
        }
        release(work);
    }

    void commitChanges(Work work) {
        work.changes.forEach((account, delta) -> store.balances[account] += delta);
        over(work, Store.Ended.COMMITTED);
    }

    void abort(Work work, Hand hand, String process) {
        over(work, Store.Ended.ABORTED);
        if (work.wrote()) {
            standby.report(work.branch, to -> to.rolledBack(this, work.branch, hand, process));
        }
        release(work);
    }

    private void over(Work work, Store.Ended how) {
        work.state = Work.State.OVER;
        if (work.gid != null) {
            store.prepared.remove(work.gid);
        }
        if (work.wrote()) {
            store.ends.put(work.xid, how);
            store.touched(work.xid);
        }
    }

    void release(Work work) {
        work.changes.keySet().forEach(account -> locks.remove(account, work));
        wakeWaiting();
    }

    /** Called when accounts have become free. */
    void wakeWaiting() {
        List<Waiting> again = List.copyOf(waiting);
        for (Waiting one : again) {
            if (waiting.contains(one) && tryAdd(one)) {
                waiting.remove(one);
            }
        }
    }

    // ---- for whoever looks at it from outside

    /** Returns the sum of all money, without the changes of undecided branches. */
    public long sum() {
        long sum = -store.undo.moved(accounts());
        for (int account = 0; account < accounts(); account++) {
            sum += store.balances[account];
        }
        return sum;
    }

    public List<BranchId> preparedBranches() {
        List<BranchId> branches = store.undo.open();
        store.prepared.values().forEach(work -> branches.add(work.branch));
        return branches;
    }

    /** Returns the data of branches in undo mode. */
    public UndoRows undoRows() {
        return store.undo;
    }

    /** Returns how many accounts are locked or guarded, by whatever transaction. */
    public int locked() {
        return locks.size() + store.undo.guards();
    }

    public int accounts() {
        return store.balances.length - Store.SHELVES;
    }

    /** Returns the row that is changed only under this lock. */
    public int shelf(int lock) {
        return accounts() + lock;
    }

    @Override
    public String toString() {
        return name.value();
    }
}
