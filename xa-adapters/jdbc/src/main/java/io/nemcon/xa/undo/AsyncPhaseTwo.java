package io.nemcon.xa.undo;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.undo.Settler.Settled;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Branches of decided transactions for whose commit nobody waits. While several transactions are under way, the next
 * vote over any connection of the data source commits them too, in its own local transaction: that takes no message, no
 * commit and no thread. While there is only one at a time, a thread commits them in batches, beside its next steps: it
 * would have to wait for what its votes take along. The same thread commits what no vote has taken within a moment, and
 * what one could not commit. Thread-safe.
 */
final class AsyncPhaseTwo {

    private static final Logger LOG = LoggerFactory.getLogger(AsyncPhaseTwo.class);

    /**
     * Time that a branch waits for a vote: shortest, and longest where votes are rare because the database is slow or
     * far away.
     */
    private static final long MOMENT_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final long MOMENT_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Time for which late commits gather while no vote takes them along. */
    private static final long ALONE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Time after two votes at once for which several transactions are taken to be under way. */
    private static final long CROWDED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * A vote waits for so many: one alone costs it nearly as much as three. Unless one has waited for half its time.
     */
    private static final int TAKEN_MIN = 4;

    /** Most branches that are not over yet. Beyond, commits wait for their own. */
    static final int WAITING_MAX = 1_000;

    /** Pause after an attempt that has left some, so that the database is not asked again and again. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * Time for which commits wait again, after a transaction had met a branch that was committed late: at first, and
     * where that happens again and again.
     */
    private static final long HURRY_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long HURRY_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Pause of whoever waits for branches that others are committing. */
    private static final long SETTLING_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long THREAD_KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Settler settler;

    /** How long the thread lets branches come together; zero if it leaves them to votes first. */
    private final long gathersNanos;

    private final String resource;
    private final long timeoutNanos;

    /** Branches for the next vote, the oldest first. Guards itself and all below that is not volatile. */
    private final Deque<Late> waiting = new ArrayDeque<>();

    /** Branches that no vote may take any more, for one has failed with them. */
    private final Deque<Late> alone = new ArrayDeque<>();

    /** All that are not over, wherever they are. */
    private final Set<Late> unfinished = new HashSet<>();

    private volatile long hurryUntilNanos = System.nanoTime();
    private long hurryNanos = HURRY_MIN_NANOS;
    private long votedNanos = System.nanoTime();

    /** Votes under way. */
    private int voting;

    /** Last time at which several transactions were under way. */
    private long crowdedNanos = System.nanoTime() - CROWDED_NANOS;

    /** Time from one vote to the next, smoothed. */
    private long betweenVotesNanos = MOMENT_MIN_NANOS / (2 * TAKEN_MIN);

    private @Nullable Thread thread;

    /** Results that other threads are still passing on. The client must have them before it closes in its turn. */
    private final AtomicInteger beingTold = new AtomicInteger();

    /** Whether the thread sleeps until it is woken. */
    private boolean asleep;

    /** Whether a branch came since the thread last looked. */
    private boolean came;

    private boolean closed;

    /** Calls {@link #settle} when the process ends without a {@link #close}. Null until a commit was late. */
    private @Nullable Thread atExit;

    AsyncPhaseTwo(Settler settler, Duration gathersFor, String resource, long timeoutMs) {
        this.gathersNanos = gathersFor.toNanos();
        this.settler = settler;
        this.resource = resource;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    private static final class Late {
        final BranchId branch;
        final Consumer<BranchEnd> ended;
        final long sinceNanos = System.nanoTime();

        Late(BranchId branch, Consumer<BranchEnd> ended) {
            this.branch = branch;
            this.ended = ended;
        }
    }

    /** Branches that a vote takes along. To be handed back by {@link #committed} or {@link #failed}. */
    static final class Riders {
        private static final Riders NONE = new Riders(List.of());

        private final List<Late> all;

        private Riders(List<Late> all) {
            this.all = all;
        }

        boolean isEmpty() {
            return all.isEmpty();
        }

        List<BranchId> branches() {
            return all.isEmpty()
                    ? List.of()
                    : all.stream().map(one -> one.branch).toList();
        }
    }

    /** Whether a branch may be committed late now. Then {@link #add} follows, or nothing. */
    boolean accepts() {
        if (System.nanoTime() - hurryUntilNanos < 0) {
            return false;
        }
        synchronized (waiting) {
            return !closed && unfinished.size() < WAITING_MAX && isAwaitedAtExit();
        }
    }

    /** Commits a decided branch soon, and tells its end on some thread. */
    void add(BranchId branch, Consumer<BranchEnd> ended) {
        Late one = new Late(branch, ended);
        synchronized (waiting) {
            unfinished.add(one);
            if (!closed) {
                waiting.add(one);
                came = true;
                wake();
                return;
            }
        }
        again(List.of(one));
    }

    private void wake() {
        Thread known = thread;
        if (known == null) {
            known = new Thread(this::run, "nemcon-late-" + resource);
            known.setDaemon(true);
            thread = known;
            known.start();
        } else if (asleep) {
            asleep = false;
            LockSupport.unpark(known);
        }
    }

    /** Returns branches for a vote that is about to be sent, so many at most. After it comes {@link #voted}. */
    Riders take(int most) {
        synchronized (waiting) {
            long nowNanos = System.nanoTime();
            voting++;
            if (voting > 1) {
                crowdedNanos = nowNanos;
            }
            long sinceNanos = Math.min(nowNanos - votedNanos, MOMENT_MAX_NANOS);
            betweenVotesNanos += (sinceNanos - betweenVotesNanos) / 8;
            votedNanos = nowNanos;
            if (most == 0 || waiting.isEmpty() || !isCrowded(nowNanos)) {
                return Riders.NONE;
            }
            if (waiting.size() < Math.min(most, TAKEN_MIN)
                    && nowNanos - waiting.element().sinceNanos < momentNanos() / 2) {
                return Riders.NONE;
            }
            return new Riders(removeFirst(most, Long.MAX_VALUE));
        }
    }

    /** The vote was answered, or has failed. */
    void voted() {
        synchronized (waiting) {
            voting--;
        }
    }

    private boolean isCrowded(long nowNanos) {
        return nowNanos - crowdedNanos < CROWDED_NANOS;
    }

    /** Time that a branch waits for a vote now: longer than enough of them take to come. */
    private long momentNanos() {
        return Math.min(Math.max(2 * TAKEN_MIN * betweenVotesNanos, MOMENT_MIN_NANOS), MOMENT_MAX_NANOS);
    }

    private List<Late> removeFirst(int most, long untilNanos) {
        List<Late> taken = new ArrayList<>(Math.min(most, waiting.size()));
        while (taken.size() < most && !waiting.isEmpty()) {
            if (untilNanos != Long.MAX_VALUE && waiting.element().sinceNanos - untilNanos > 0) {
                break;
            }
            taken.add(waiting.remove());
        }
        return taken;
    }

    /**
     * The vote's commit was acknowledged, and these branches were committed with it.
     *
     * @param left whether the agent has to report branches finished
     */
    void committed(Riders riders, boolean left) {
        for (Late one : riders.all) {
            over(
                    one,
                    UndoCommands.statusOf(one.branch, new Settled(UndoLog.State.COMMITTED, left))
                            .asEndOf(one.branch, Decision.COMMIT));
        }
    }

    /** The vote has failed, or its answer was lost, or not all of these were committed with it. */
    void failed(Riders riders) {
        again(riders.all);
    }

    private void again(List<Late> branches) {
        if (branches.isEmpty()) {
            return;
        }
        synchronized (waiting) {
            alone.addAll(branches);
            if (!closed) {
                came = true;
                wake();
                return;
            }
        }
        settleOrLeave();
    }

    private void over(Late one, BranchEnd end) {
        synchronized (waiting) {
            if (!unfinished.remove(one)) {
                return;
            }
            beingTold.incrementAndGet();
        }
        try {
            one.ended.accept(end);
        } catch (RuntimeException | Error broken) { // the outer edge: the thread may be at work for another transaction
            LOG.error(
                    "resource {}: processing the commit result of branch {} failed; the recovery agent will finish"
                            + " the branch",
                    resource,
                    one.branch,
                    broken);
        } finally {
            beingTold.decrementAndGet();
        }
    }

    /**
     * A transaction has waited for a branch that may have been late: for a while nobody is. That is short where it
     * happens now and then, for each commit that waits takes a message of its own.
     */
    void hurry() {
        synchronized (waiting) {
            long nowNanos = System.nanoTime();
            long sinceNanos = nowNanos - hurryUntilNanos;
            if (sinceNanos >= 0) {
                hurryNanos = sinceNanos < HURRY_MAX_NANOS ? Math.min(2 * hurryNanos, HURRY_MAX_NANOS) : HURRY_MIN_NANOS;
                hurryUntilNanos = nowNanos + hurryNanos;
            }
        }
    }

    /**
     * Waits until the work of each transaction whose commit has returned is committed in this database too. For whoever
     * would find rows guarded that are its own, or not see them yet. If that takes too long, goes on: a connection that
     * has fallen silent must not keep others from the database.
     */
    void settle() {
        List<Late> awaited;
        synchronized (waiting) {
            if (unfinished.isEmpty()) {
                return;
            }
            awaited = List.copyOf(unfinished);
        }
        boolean interrupted = Thread.interrupted(); // or it would not sleep
        long begunNanos = System.nanoTime();
        while (isOneLeft(awaited) && System.nanoTime() - begunNanos < timeoutNanos) {
            List<Late> mine = takeAll();
            if (mine.isEmpty() || !commit(mine)) {
                LockSupport.parkNanos(this, mine.isEmpty() ? SETTLING_NANOS : PAUSE_NANOS);
                interrupted |= Thread.interrupted();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOneLeft(List<Late> awaited) {
        synchronized (waiting) {
            return awaited.stream().anyMatch(unfinished::contains);
        }
    }

    private List<Late> takeAll() {
        synchronized (waiting) {
            List<Late> all = removeFirst(Settler.BATCH_MAX, Long.MAX_VALUE);
            while (!alone.isEmpty() && all.size() < Settler.BATCH_MAX) {
                all.add(alone.remove());
            }
            return all;
        }
    }

    /** Commits these in one statement. Returns false if some are left; they wait for the next attempt. */
    private boolean commit(List<Late> batch) {
        List<Late> open = new ArrayList<>();
        String trouble = "the undo log does not show the branch as committed yet";
        try {
            List<Settled> ends = ask(batch);
            for (int i = 0; i < batch.size(); i++) {
                Late one = batch.get(i);
                BranchStatus status = UndoCommands.statusOf(one.branch, ends.get(i));
                if (status.isPending()) {
                    open.add(one);
                } else {
                    over(one, status.asEndOf(one.branch, Decision.COMMIT));
                }
            }
        } catch (SQLException e) {
            trouble = settler.message(e);
            open.addAll(batch);
        } catch (RuntimeException | Error broken) { // the outer edge: these must not be forgotten
            LOG.error("resource {}: committing {} branches failed unexpectedly", resource, batch.size(), broken);
            trouble = broken.toString();
            open.addAll(batch);
        }
        List<Late> patient = new ArrayList<>();
        for (Late one : open) {
            if (System.nanoTime() - one.sinceNanos < timeoutNanos) {
                patient.add(one);
            } else {
                over(one, BranchEnd.unsettled("commit of " + one.branch + " was not acknowledged: " + trouble));
            }
        }
        synchronized (waiting) {
            alone.addAll(patient);
            if (!patient.isEmpty() && !closed) {
                came = true;
                wake(); // whoever tried them may not try again
            }
        }
        return open.isEmpty();
    }

    private List<Settled> ask(List<Late> batch) throws SQLException {
        return settler.commit(batch.stream().map(one -> one.branch).toList());
    }

    /** Commits what votes leave. Sleeps while nothing comes, and ends after a while. */
    private void run() {
        long pauseNanos = gathersNanos == 0 ? MOMENT_MIN_NANOS : gathersNanos;
        while (true) {
            pause(pauseNanos);
            List<Late> old;
            synchronized (waiting) {
                long nowNanos = System.nanoTime();
                boolean leavesThemToVotes = gathersNanos == 0 && isCrowded(nowNanos);
                pauseNanos = leavesThemToVotes ? momentNanos() : gathersNanos == 0 ? ALONE_NANOS : gathersNanos;
                old = removeFirst(Settler.BATCH_MAX, leavesThemToVotes ? nowNanos - pauseNanos : Long.MAX_VALUE);
                while (!alone.isEmpty() && old.size() < Settler.BATCH_MAX) {
                    old.add(alone.remove());
                }
                if (old.isEmpty() && waiting.isEmpty() && !came) {
                    if (asleep || closed) {
                        thread = null;
                        return;
                    }
                    asleep = true;
                }
                came = false;
            }
            if (old.isEmpty()) {
                sleepIfAsleep();
            } else if (!commit(old)) {
                pauseNanos = PAUSE_NANOS;
            }
        }
    }

    /** Sleeps until a branch comes, which then waits for others; returns after a while without one. */
    private void sleepIfAsleep() {
        long untilNanos = System.nanoTime() + THREAD_KEPT_NANOS;
        while (isAsleep() && untilNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, untilNanos - System.nanoTime());
        }
    }

    private boolean isAsleep() {
        synchronized (waiting) {
            return asleep && !closed;
        }
    }

    /** Waits that long, however often the thread is woken for another reason. */
    private void pause(long nanos) {
        long untilNanos = System.nanoTime() + nanos;
        while (!isClosed() && untilNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, untilNanos - System.nanoTime());
        }
    }

    private boolean isClosed() {
        synchronized (waiting) {
            return closed;
        }
    }

    /** A process may end as soon as its commit has returned, and its agent with it: nobody else would free the rows. */
    private boolean isAwaitedAtExit() {
        if (atExit == null) {
            Thread waits = new Thread(this::settle, "nemcon-late-commit");
            try {
                Runtime.getRuntime().addShutdownHook(waits);
            } catch (IllegalStateException endingAlready) {
                return false;
            }
            atExit = waits;
        }
        return true;
    }

    /** Commits what is left. From now on nobody is late. */
    void close() {
        synchronized (waiting) {
            closed = true;
            if (atExit != null) {
                try {
                    Runtime.getRuntime().removeShutdownHook(atExit);
                } catch (IllegalStateException endingAlready) {
                    closed = true; // the hook finds nothing to do
                }
                atExit = null;
            }
            if (thread != null) {
                LockSupport.unpark(thread);
            }
        }
        settleOrLeave();
        long begunNanos = System.nanoTime();
        while (beingTold.get() > 0 && System.nanoTime() - begunNanos < timeoutNanos) {
            LockSupport.parkNanos(this, SETTLING_NANOS);
        }
    }

    /** There is no next attempt after {@link #close}: what can't be committed now is the agent's. */
    private void settleOrLeave() {
        settle();
        List<Late> left = takeAll();
        while (!left.isEmpty()) {
            left.forEach(
                    one -> over(one, BranchEnd.unsettled("commit of " + one.branch + " was not acknowledged in time")));
            left = takeAll();
        }
    }
}
