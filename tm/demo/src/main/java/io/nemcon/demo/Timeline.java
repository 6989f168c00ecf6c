package io.nemcon.demo;

import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.demo.bank.AppNotes;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.OperatingSystem;
import io.nemcon.harness.Screen;
import io.nemcon.harness.database.BankDatabases;
import io.nemcon.harness.group.TmNodeProcess;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Kills processes while the apps work: first the leader, then an app. Used by the demo's main thread only. */
final class Timeline {

    private static final String KILL_METHOD = OperatingSystem.current().killMethod();
    private static final double LEADER_DIES_AT = 0.4;
    private static final double APP_DIES_AT = 0.65;
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);

    /** The interval of an application's heartbeats. The first one tells a new leader which connection its session has. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    /**
     * The time that the operating system gets to close the connections of a killed process. Wine sometimes keeps one
     * open for ever, and the database then keeps the rows locked that its unfinished transaction has changed.
     */
    private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RESOLVE_POLL = Duration.ofMillis(10);
    private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(30);

    private final Screen screen;
    private final DemoGroup group;
    private final List<TransferProcess> apps;
    private final BankDatabases databases;
    private final boolean leaderDecides;
    private final long beganNs = System.nanoTime();
    private final List<LeaderKill> leaderKills = new ArrayList<>();
    private final List<AppKill> appKills = new ArrayList<>();

    /** @param leaderDecides whether the leader decides transactions, and no database does */
    Timeline(
            Screen screen,
            DemoGroup group,
            List<TransferProcess> apps,
            BankDatabases databases,
            boolean leaderDecides) {
        this.leaderDecides = leaderDecides;
        this.screen = screen;
        this.group = group;
        this.apps = List.copyOf(apps);
        this.databases = databases;
    }

    /** @throws IOException if a process ended that nobody had killed */
    void run(Duration length, boolean killLeader, boolean killApp)
            throws IOException, SQLException, InterruptedException {
        if (killLeader) {
            waitUntil(length, LEADER_DIES_AT);
            killLeader();
        }
        if (killLeader && killApp) {
            awaitNewLeaderKnowsApps();
        }
        if (killApp) {
            waitUntil(length, APP_DIES_AT);
            killApp(apps.get(apps.size() - 1));
        }
        waitUntil(length, 1);
    }

    List<LeaderKill> leaderKills() {
        return List.copyOf(leaderKills);
    }

    List<AppKill> appKills() {
        return List.copyOf(appKills);
    }

    private void killLeader() throws IOException, InterruptedException {
        TmNodeProcess leader = awaitLeader();
        long sentNs = System.nanoTime();
        long sentMs = System.currentTimeMillis();
        leader.process().kill();
        leaderKills.add(new LeaderKill(leader.name(), sentMs, System.currentTimeMillis(), leaderDecides));
        tell(
                sinceBeginMs(sentNs),
                "Killed the leader, " + leader.name() + " (pid "
                        + leader.process().pid() + "), with " + KILL_METHOD + ".");
    }

    private TmNodeProcess awaitLeader() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            Optional<TmNodeProcess> leader = group.leaderToKill();
            if (leader.isPresent()) {
                return leader.get();
            }
            requireAllAlive();
        }
        throw new IOException(
                "no coordinator node became the leader within " + Durations.exact(LEADER_TIMEOUT.toMillis()));
    }

    /**
     * Keeps the two failures apart. A new leader cannot tell that an application has died which it has never heard from,
     * and waits for its whole session timeout. An election takes seconds while applications that do not need the leader
     * keep all processors busy.
     */
    private void awaitNewLeaderKnowsApps() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + RESOLVE_TIMEOUT.toNanos();
        OptionalLong first = OptionalLong.empty();
        while (System.nanoTime() < deadline) {
            OptionalLong now = group.committedAtLeader();
            if (first.isEmpty()) {
                first = now;
            } else if (now.orElse(0) > first.getAsLong()) {
                break; // a node calls itself the leader before it takes requests
            }
            requireAllAlive();
            Thread.sleep(LOOK_EVERY.toMillis());
        }
        Thread.sleep(HEARTBEAT_INTERVAL.toMillis());
    }

    private void killApp(TransferProcess app) throws IOException, SQLException, InterruptedException {
        long sentNs = System.nanoTime();
        app.process().kill();
        long killedAtMs = sinceBeginMs(sentNs);
        tell(
                killedAtMs,
                "Killed the application " + app.name() + " (pid "
                        + app.process().pid() + ") with " + KILL_METHOD + ". It will not be restarted.");
        AppNotes notes = app.notes();
        OptionalLong resolveMs = awaitNothingLeft(app.name(), notes.sessionPrefixes(), sentNs);
        appKills.add(new AppKill(app.name(), notes.unanswered().size(), resolveMs));
        resolveMs.ifPresent(ms -> tell(
                killedAtMs + ms,
                "All transactions of " + app.name() + " are committed or rolled back, " + Durations.exact(ms)
                        + " after the kill."));
    }

    private OptionalLong awaitNothingLeft(String app, Set<String> sessionPrefixes, long sentNs)
            throws SQLException, InterruptedException {
        while (System.nanoTime() - sentNs < RESOLVE_TIMEOUT.toNanos()) {
            if (databases.nothingLeftOf(app, sessionPrefixes)) {
                return OptionalLong.of((System.nanoTime() - sentNs) / 1_000_000);
            }
            if (System.nanoTime() - sentNs > DISCONNECT_TIMEOUT.toNanos()) {
                closeIdleSessions(app);
            }
            Thread.sleep(RESOLVE_POLL.toMillis());
        }
        return OptionalLong.empty();
    }

    private void closeIdleSessions(String app) throws SQLException {
        int closed = databases.closeIdleSessionsOf(app);
        if (closed > 0) {
            tell(
                    sinceBeginMs(System.nanoTime()),
                    "The databases still had " + Plurals.count(closed, "idle connection", "idle connections") + " from "
                            + app + ", which the demo has closed.");
        }
    }

    private void waitUntil(Duration length, double part) throws IOException, InterruptedException {
        long untilNs = beganNs + (long) (length.toNanos() * part);
        while (System.nanoTime() < untilNs) {
            requireAllAlive();
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    private void requireAllAlive() throws IOException {
        List<ChildProcess> all = new ArrayList<>(group.processes());
        apps.forEach(app -> all.add(app.process()));
        for (ChildProcess process : all) {
            if (process.endedByItself()) {
                throw new IOException("a process exited unexpectedly: " + process.obituary());
            }
        }
    }

    private long sinceBeginMs(long ns) {
        return (ns - beganNs) / 1_000_000;
    }

    /** Prints an event with the time at which it happened. On a busy machine, the line is printed much later. */
    private void tell(long atMs, String what) {
        screen.say(String.format(Locale.ROOT, "%6.1f s   %s", atMs / 1e3, what));
    }
}
