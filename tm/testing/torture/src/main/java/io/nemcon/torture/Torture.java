package io.nemcon.torture;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.text.Plurals;
import io.nemcon.harness.Counts;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.torture.check.Anomaly;
import io.nemcon.torture.check.Checker;
import io.nemcon.torture.check.Contents;
import io.nemcon.torture.check.Found;
import io.nemcon.torture.check.LockOrder;
import io.nemcon.torture.history.History;
import io.nemcon.torture.history.Hold;
import io.nemcon.torture.history.Holds;
import io.nemcon.torture.plan.FaultPlan;
import io.nemcon.torture.plan.PlannedFaultKind;
import io.nemcon.torture.plan.Setup;
import io.nemcon.torture.report.Logs;
import io.nemcon.torture.report.Stories;
import io.nemcon.torture.world.Banks;
import io.nemcon.torture.world.FaultRunner;
import io.nemcon.torture.world.Recovery;
import io.nemcon.torture.world.RunSetting;
import io.nemcon.torture.world.TortureWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One round: starts everything, injects faults while the apps work, heals everything, waits for branches that are
 * prepared, and then checks the results. Used by one thread; everything that it starts is handed to the
 * {@link Teardown}.
 */
final class Torture {

    private static final Duration TELL_EVERY = Duration.ofSeconds(3);
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    /** Time for faults whose end takes long, such as a restore that waits for its incident. */
    private static final Duration OVERTIME = Duration.ofMinutes(6);
    /** How long the apps go on after everything was healed, to show that they can. */
    private static final Duration AFTER_HEAL = Duration.ofSeconds(2);

    /** Reason of a run that broke off because a process had died. */
    static final String ENDED_BY_ITSELF = "a process ended that nobody had ended";

    private static final int STORIES_MAX = 5;

    private final FaultPlan plan;
    private final RunSetting setting;
    private final Path folder;
    private final Screen progress;
    private final Teardown teardown;
    private long beganNs = System.nanoTime();

    Torture(RunSetting setting, Path folder, Screen progress, Teardown teardown) {
        this.plan = setting.plan();
        this.setting = setting;
        this.folder = folder;
        this.progress = progress;
        this.teardown = teardown;
    }

    private String describeDatabases() {
        Setup setup = setting.round().setup();
        return DatabaseKind.describe(setting.firstDatabase(), setting.secondDatabase())
                + switch (setup) {
                    case PLAIN, EMBEDDED -> "";
                    case SWITCHOVER -> ", each with a replica";
                    case THREE_DATABASES -> ", a third one";
                    default ->
                        " (" + setting.subject() + ": " + setup
                                + (setup.hasPooler() && setting.hasOwnDataSource() ? ", " + Setup.OWN_DATA_SOURCE : "")
                                + ")";
                };
    }

    /**
     * @throws IOException if something did not start, or a process ended that nobody had ended; the message is for
     *     people
     */
    TortureResult run() throws IOException, SQLException, InterruptedException {
        progress.say("Starting " + describeDatabases()
                + (setting.hasEmbeddedLedger()
                        ? ", an app with an embedded ledger"
                        : ", three coordinator nodes, two apps, an agent")
                + ", and proxies between them ...");
        TortureWorld world = TortureWorld.start(teardown, setting, folder);
        progress.say("Seed " + plan.seed() + ": " + Plurals.count(plan.faults().size(), "fault") + " in "
                + setting.length().toSeconds() + " s.");
        FaultRunner faults = teardown.add(new FaultRunner(world, folder));
        faults.start(plan, setting.length());
        beganNs = System.nanoTime();
        watch(world, faults, setting.length());
        awaitOver(world, faults);
        progress.say("Everything is healed: links are open, everybody runs.");
        world.heal();
        Healing healing = new Healing(world, progress);
        watch(world, faults, AFTER_HEAL);
        List<String> idle = new ArrayList<>(healing.awaitWork(world.committed()));
        if (idle.isEmpty() && !healing.awaitTransfer()) {
            idle.add("Transfers over all databases");
        }
        requireAlive(world);
        world.stopWork();
        Aftermath aftermath = healing.awaitQuiet(idle);
        requireAlive(world);
        world.loss().ifPresent(loss -> progress.say(loss.describe()));
        progress.say("Checking ...");
        return judge(world, faults, aftermath);
    }

    private void watch(TortureWorld world, FaultRunner faults, Duration length)
            throws IOException, InterruptedException {
        long beganNs = System.nanoTime();
        long toldNs = beganNs;
        while (System.nanoTime() - beganNs < length.toNanos()) {
            Thread.sleep(LOOK_EVERY.toMillis());
            requireAlive(world);
            if (System.nanoTime() - toldNs > TELL_EVERY.toNanos()) {
                tell(world.counts(), faults.done());
                toldNs = System.nanoTime();
            }
        }
    }

    private void tell(Counts counts, Map<PlannedFaultKind, Integer> faults) {
        progress.say(
                "%4d s   %,d committed, %,d unknown, %,d rolled back   %s",
                (System.nanoTime() - beganNs) / 1_000_000_000,
                counts.committed(),
                counts.unknown(),
                counts.rolledBack(),
                faults.entrySet().stream()
                        .map(one -> one.getKey().word() + " " + one.getValue())
                        .collect(Collectors.joining(", ")));
    }

    private static void requireAlive(TortureWorld world) throws IOException {
        List<String> obituaries = world.obituaries();
        if (!obituaries.isEmpty()) {
            throw new IOException(ENDED_BY_ITSELF + ": " + String.join("\n", obituaries));
        }
    }

    private void awaitOver(TortureWorld world, FaultRunner faults) throws IOException, InterruptedException {
        if (!faults.awaitOver(OVERTIME)) {
            throw new IOException("a fault could not be undone within " + OVERTIME.toSeconds() + " s");
        }
        requireAlive(world);
    }

    private TortureResult judge(TortureWorld world, FaultRunner faults, Aftermath aftermath)
            throws IOException, SQLException {
        History history = History.read(world.histories());
        long moneyBefore = world.banks().moneyBefore();
        List<Contents> contents = world.banks().contents();
        Found found = Found.of(moneyBefore, contents);
        List<Anomaly> anomalies = new ArrayList<>(world.loss()
                .map(loss -> loss.check(history, moneyBefore, contents))
                .orElseGet(() -> new Checker(history, found).check()));
        List<Hold> holds = Holds.read(world.histories());
        anomalies.addAll(LockOrder.check(holds, world.locksTaken()));
        Map<String, List<String>> prepared = aftermath.prepared();
        Stories stories = new Stories(history, found, prepared, faults.strikes(), new Logs(folder), faults.beganMs());
        int seconds = setting.round().seconds();
        long committed = history.count(ObservedOutcome.COMMITTED);
        List<String> failures = new ArrayList<>(faults.failures());
        failures.addAll(world.brokenReplicas());
        Map<PlannedFaultKind, Integer> done = faults.done();
        // Other faults can keep an attempt from filling the budget, and then it does not count.
        done.computeIfPresent(PlannedFaultKind.BUDGET_FULL, (kind, attempts) -> world.fullBudgets());
        failures.addAll(Coverage.gaps(plan, done.keySet(), seconds, committed));
        return new TortureResult(
                plan.seed(),
                seconds,
                committed,
                history.count(ObservedOutcome.ROLLED_BACK),
                history.count(ObservedOutcome.UNKNOWN),
                holds.size(),
                done,
                LocalTime.ofInstant(Instant.ofEpochMilli(faults.beganMs()), ZoneId.systemDefault()),
                anomalies,
                stories(anomalies, prepared, stories),
                aftermath,
                failures,
                failoverMaxMs(history, faults.leaderKills()),
                faults.recoveries().stream().mapToLong(Recovery::tookMs).max(),
                faults.recoveries().stream()
                        .mapToLong(one -> one.unhinderedMs(faults.strikes()))
                        .max());
    }

    /**
     * Returns the stories of transactions that something is wrong with, and of those still prepared; of a few, should
     * there be many.
     */
    private static List<String> stories(List<Anomaly> anomalies, Map<String, List<String>> prepared, Stories stories)
            throws IOException {
        Set<Gtrid> named = new LinkedHashSet<>();
        anomalies.forEach(one -> named.addAll(one.transactions()));
        prepared.values().stream()
                .flatMap(List::stream)
                .forEach(name -> Banks.gtridIn(name).ifPresent(named::add));
        List<String> lines = new ArrayList<>();
        for (Gtrid gtrid : named.stream().limit(STORIES_MAX).toList()) {
            lines.add("");
            lines.addAll(stories.of(gtrid));
        }
        if (named.size() > STORIES_MAX) {
            lines.add("");
            lines.add("... and " + Plurals.count(named.size() - STORIES_MAX, "more transaction") + ".");
        }
        return lines;
    }

    private static OptionalLong failoverMaxMs(History history, List<Long> leaderKills) {
        return leaderKills.stream()
                .flatMap(killedMs -> history.transactions().stream()
                        .filter(one -> one.told() == ObservedOutcome.COMMITTED && one.endBeganMs() > killedMs)
                        .map(one -> one.toldMs() - killedMs)
                        .min(Long::compare)
                        .stream())
                .mapToLong(ms -> ms)
                .max();
    }
}
