package io.nemcon.torture.world;

import io.nemcon.torture.history.History;
import io.nemcon.torture.plan.FaultAction;
import io.nemcon.torture.plan.FaultPlan;
import io.nemcon.torture.plan.Lane;
import io.nemcon.torture.plan.PlannedFault;
import io.nemcon.torture.plan.PlannedFaultKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a plan, and records what was done to whom and when: the leader is known only then, and restarts take
 * time. Faults of one lane wait for each other, so a late one delays those after it. Faults that would begin after the
 * end of the run are left out.
 */
public final class FaultRunner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FaultRunner.class);
    private static final int LINK_THREADS = 4;
    private static final int WATCHERS = 4;
    private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RESOLVE_POLL = Duration.ofMillis(50);

    private final TortureWorld world;
    private final Blows blows;
    private final PrintWriter log;
    private final long beganMs = System.currentTimeMillis();
    private final Map<Lane, ScheduledExecutorService> lanes = new EnumMap<>(Lane.class);
    private final ScheduledExecutorService watchers = Executors.newScheduledThreadPool(WATCHERS);
    private final Map<PlannedFaultKind, Integer> begun = new EnumMap<>(PlannedFaultKind.class);
    private final List<Strike> strikes = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<Long> leaderKills = new CopyOnWriteArrayList<>();
    private final List<Recovery> recoveries = new CopyOnWriteArrayList<>();

    /** @param folder folder for {@code faults.log} */
    public FaultRunner(TortureWorld world, Path folder) throws IOException {
        this.world = world;
        this.blows = new Blows(world);
        this.log = new PrintWriter(Files.newBufferedWriter(folder.resolve("faults.log")), true);
        for (Lane lane : Lane.values()) {
            lanes.put(lane, Executors.newScheduledThreadPool(lane == Lane.LINKS ? LINK_THREADS : 1));
        }
    }

    /** @param length of the run; no fault begins after it */
    public void start(FaultPlan plan, Duration length) {
        long overMs = System.currentTimeMillis() + length.toMillis();
        for (PlannedFault fault : plan.faults()) {
            Objects.requireNonNull(lanes.get(fault.kind().lane()))
                    .schedule(() -> carryOut(fault, overMs), fault.atMs(), TimeUnit.MILLISECONDS);
        }
    }

    /** Returns when the faults began, on the clock that all processes share. */
    public long beganMs() {
        return beganMs;
    }

    /** Returns how many faults of each kind have begun so far. */
    public Map<PlannedFaultKind, Integer> done() {
        synchronized (begun) {
            return new EnumMap<>(begun);
        }
    }

    /** Returns the faults that are over, in the order of their ends. */
    public List<Strike> strikes() {
        return List.copyOf(strikes);
    }

    /** Returns the faults that could not be carried out or undone as planned, with the reasons. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Returns when leaders were killed, on the clock that all processes share. */
    public List<Long> leaderKills() {
        return List.copyOf(leaderKills);
    }

    /** Returns one for each SIGKILL of an app. */
    public List<Recovery> recoveries() {
        return List.copyOf(recoveries);
    }

    private void carryOut(PlannedFault fault, long overMs) {
        try {
            if (System.currentTimeMillis() < overMs) {
                strike(fault);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | SQLException | RuntimeException e) {
            LOG.error("a fault could not be carried out as planned: {}", fault, e);
            failures.add(fault + ": " + e);
        }
    }

    private void strike(PlannedFault fault) throws IOException, SQLException, InterruptedException {
        Blow blow = blows.of(fault);
        String victim = blow.victim();
        tell(fault, victim);
        boolean killed = fault.kind().deed() == FaultAction.KILL && fault.kind() != PlannedFaultKind.APP_VANISH;
        List<AppSeat> dying = killed ? blows.apps(fault) : List.of();
        List<Runnable> watches = dying.stream().map(this::watch).toList();
        long nowMs = System.currentTimeMillis();
        try {
            blow.striking().run();
            if (fault.kind().deed() == FaultAction.KILL && victim.contains(Blows.LEADS)) {
                leaderKills.add(System.currentTimeMillis());
            }
            watches.forEach(watchers::execute);
            Thread.sleep(fault.lastsMs());
            blow.undoing().run();
            if (fault.kind().deed() == FaultAction.FAIL_OVER) {
                write(fault.kind().word() + " is over");
            }
        } finally {
            strikes.add(new Strike(fault.kind(), victim, nowMs, System.currentTimeMillis()));
        }
    }

    private void tell(PlannedFault fault, String victim) {
        synchronized (begun) {
            begun.merge(fault.kind(), 1, Integer::sum);
        }
        write(fault.kind().word() + " to " + victim + ", planned " + fault);
    }

    private void write(String line) {
        log.printf(Locale.ROOT, "%7.3f s: %s%n", (System.currentTimeMillis() - beganMs) / 1e3, line);
    }

    /**
     * Returns a task for the time after the app is killed: it waits until nothing of the current incarnation is left.
     */
    private Runnable watch(AppSeat app) {
        String incarnation = app.incarnation();
        Path history = app.history();
        long nowNs = System.nanoTime();
        return () -> awaitNothingLeft(incarnation, history, nowNs);
    }

    private void awaitNothingLeft(String incarnation, Path history, long sentNs) {
        try {
            Set<String> prefixes = History.read(List.of(history)).sessionPrefixes();
            while (System.nanoTime() - sentNs < RESOLVE_TIMEOUT.toNanos()) {
                if (isNothingLeft(incarnation, prefixes)) {
                    long tookMs = (System.nanoTime() - sentNs) / 1_000_000;
                    recoveries.add(new Recovery(incarnation, System.currentTimeMillis(), tookMs));
                    write("nothing left of " + incarnation + " after " + tookMs + " ms");
                    return;
                }
                Thread.sleep(RESOLVE_POLL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.error("the history of {} cannot be read", incarnation, e);
        }
    }

    private boolean isNothingLeft(String incarnation, Set<String> prefixes) {
        try {
            return world.banks().nothingLeftOf(incarnation, prefixes);
        } catch (SQLException e) {
            return false; // a database is away just now
        }
    }

    /** Waits until all faults are over. Returns false if that takes longer than the timeout. */
    public boolean awaitOver(Duration timeout) throws InterruptedException {
        lanes.values().forEach(ScheduledExecutorService::shutdown);
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean over = true;
        for (ScheduledExecutorService lane : lanes.values()) {
            over &= lane.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        return over;
    }

    /** Begins no further fault. Current ones stay as they are until the world is healed. */
    @Override
    public void close() {
        lanes.values().forEach(ScheduledExecutorService::shutdownNow);
        watchers.shutdownNow();
        try {
            // Whatever is just being started has to exist before it can be ended.
            awaitOver(END_TIMEOUT);
            watchers.awaitTermination(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        log.close();
    }
}
