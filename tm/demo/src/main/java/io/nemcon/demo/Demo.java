package io.nemcon.demo;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.demo.app.TransferConfig;
import io.nemcon.demo.bank.AppNotes;
import io.nemcon.demo.bank.BankVerdict;
import io.nemcon.demo.bank.Verifier;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankDatabases;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.H2Databases;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of the demo: starts databases, coordinator nodes and apps, lets the apps work while {@link Timeline} kills
 * processes, and then counts the money. Used by one thread.
 *
 * <p>Everything that it starts is handed to the {@link Teardown}, which outlives it.
 */
record Demo(DemoOptions options, Path folder, Screen screen, Teardown teardown) {

    private static final int APPS = 2;
    private static final int ACCOUNTS = 1_000;
    private static final long BALANCE_EACH = 1_000;
    private static final Duration GROUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    /**
     * Longer than a transaction may take, so that a thread whose transaction is stuck still gets its outcome, and
     * records it.
     */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(75);

    private static final Duration QUIET_TIMEOUT = Duration.ofSeconds(10);

    /**
     * @throws IOException if something did not start, or a process ended that nobody had killed; the message is for
     *     people
     */
    DemoResult run() throws IOException, SQLException, InterruptedException {
        GivenGroup given = options.group();
        DemoGroup running = given == null ? null : teardown.add(RunningGroup.join(given, screen, GROUP_TIMEOUT));
        BankDatabases databases = teardown.add(startDatabases());
        databases.create(ACCOUNTS, BALANCE_EACH);
        if (options.mode() == Mode.UNDO) {
            screen.say("Installing an undo log in both databases, so that neither has to prepare transactions ...");
            databases.useUndoLog("account", "transfer");
        }
        DemoGroup group = running == null ? teardown.add(startGroup()) : running;
        screen.say("Starting " + APPS + " applications with " + Plurals.count(options.threads(), "thread", "threads")
                + " each ...");
        List<TransferProcess> apps = startApps(databases, group);
        return run(databases, group, apps);
    }

    private DemoGroup startGroup() throws IOException, InterruptedException {
        screen.say("Starting " + Plurals.count(options.nodes(), "coordinator node", "coordinator nodes") + " ...");
        return StartedGroup.start(folder, options.nodes());
    }

    private BankDatabases startDatabases() throws IOException {
        return switch (options.db()) {
            case h2 -> {
                screen.say("Starting two H2 databases ...");
                yield H2Databases.start(folder);
            }
            case mariadb -> startServers(DatabaseKind.MARIADB);
            case mysql -> startServers(DatabaseKind.MYSQL);
            case postgresql -> startServers(DatabaseKind.POSTGRESQL);
        };
    }

    private BankDatabases startServers(DatabaseKind kind) throws IOException {
        screen.say("Starting " + DatabaseKind.describe(kind, kind) + " ...");
        return ServerDatabases.start(folder, APPS * options.threads(), kind, kind);
    }

    private List<TransferProcess> startApps(BankDatabases databases, DemoGroup group)
            throws IOException, InterruptedException {
        List<TransferProcess> apps = new ArrayList<>();
        for (int i = 1; i <= APPS; i++) {
            String name = (options.group() == null ? "app-" : "demo-app-") + i;
            apps.add(teardown.add(TransferProcess.start(appConfig(name, databases, group), folder)));
        }
        for (TransferProcess app : apps) {
            app.awaitReady(READY_TIMEOUT);
        }
        return apps;
    }

    private TransferConfig appConfig(String name, BankDatabases databases, DemoGroup group) {
        List<BankLogin> logins = databases.logins(name).stream()
                .map(login -> login.named(group.resource(login.database())))
                .toList();
        return new TransferConfig(
                name,
                group.login(),
                logins.get(0),
                logins.get(1),
                options.threads(),
                ACCOUNTS,
                folder,
                options.decidedBy());
    }

    private DemoResult run(BankDatabases databases, DemoGroup group, List<TransferProcess> apps)
            throws IOException, SQLException, InterruptedException {
        long moneyBefore = databases.money();
        screen.say("The applications transfer money between random accounts in the two databases for "
                + Durations.exact(options.seconds() * 1_000L) + ".");
        boolean killLeader = killsLeader();
        boolean killApp = killsApp(databases);
        long beganNs = System.nanoTime();
        apps.forEach(TransferProcess::go);
        Timeline timeline = new Timeline(screen, group, apps, databases, options.decidedBy() == DecidedBy.GROUP);
        try (LiveLine live = teardown.add(new LiveLine(screen, group, apps, databases))) {
            live.start();
            timeline.run(Duration.ofSeconds(options.seconds()), killLeader, killApp);
            stop(apps);
        }
        Duration worked = Duration.ofNanos(System.nanoTime() - beganNs);
        int inDoubtLeft = databases.awaitNothingPrepared(QUIET_TIMEOUT);
        List<AppNotes> notes = new ArrayList<>();
        for (TransferProcess app : apps) {
            notes.add(app.notes());
        }
        BankVerdict verdict =
                new Verifier(databases.both().get(0), databases.both().get(1)).verify(moneyBefore, notes, inDoubtLeft);
        DemoResult result = DemoResult.of(verdict, worked, notes, timeline.leaderKills(), timeline.appKills());
        return options.mode() == Mode.UNDO ? result.inUndoMode(guarded(databases)) : result;
    }

    /** Says what keeps others from writing to an account; empty if nothing does. */
    private static String guarded(BankDatabases databases) throws SQLException {
        for (BankDatabase database : databases.both()) {
            String why = database.whyNotWritable();
            if (!why.isEmpty()) {
                return why;
            }
        }
        return "";
    }

    private boolean killsLeader() {
        if (options.kill().leader() && options.group() != null) {
            screen.say("The leader is not killed, because the demo did not start this group.");
            return false;
        }
        if (options.kill().leader() && options.nodes() == 1) {
            screen.say("The leader is not killed, because it is the only coordinator node.");
            return false;
        }
        return options.kill().leader();
    }

    private boolean killsApp(BankDatabases databases) {
        if (options.kill().app() && !databases.whyNoAppKill().isEmpty()) {
            screen.say("No application is killed: " + databases.whyNoAppKill() + ".");
            return false;
        }
        return options.kill().app();
    }

    /** Stops the apps. They finish the transfers that they have begun. */
    private void stop(List<TransferProcess> apps) throws IOException, InterruptedException {
        apps.forEach(TransferProcess::stop);
        for (TransferProcess app : apps) {
            if (!app.process().awaitEnd(STOP_TIMEOUT)) {
                throw new IOException(app.name() + " did not stop within " + Durations.exact(STOP_TIMEOUT.toMillis())
                        + ": " + app.process().obituary());
            }
        }
    }
}
