package io.nemcon.torture.world;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.harness.database.BankBackup;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.BankStandby;
import io.nemcon.harness.database.PostgresBankServer;
import io.nemcon.torture.check.Contents;
import io.nemcon.torture.check.Loss;
import io.nemcon.torture.plan.PlannedFault;
import io.nemcon.torture.plan.PlannedFaultKind;
import io.nemcon.torture.plan.Setup;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The faults that replace a server by its standby or by a backup, and what an operator does after them. They are in the
 * lane of the databases, so no other fault strikes the server meanwhile. A round has at most one that loses commits.
 */
final class Failovers implements AutoCloseable {

    /** Long, since other faults may keep apps, agents and the group from working. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** How long the operator takes for each step, while apps keep trying to work. */
    private static final Duration OPERATOR_DELAY = Duration.ofSeconds(4);

    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final BankServer server;
    private final Operator operator;
    private volatile @Nullable BankStandby standby;
    private volatile @Nullable BankBackup backup;
    private volatile @Nullable Loss loss;

    Failovers(BankServer server, Operator operator) {
        this.server = server;
        this.operator = operator;
    }

    /** Starts the standby, if the set-up has one. */
    void prepare(Setup setup) throws IOException, SQLException {
        if (setup.replacesServers() && setup != Setup.RESTORE) {
            standby = server.standby(setup == Setup.SYNC_STANDBY);
        }
    }

    /** Fails if the standby does not catch up, as when a branch was finished on a server that was no longer primary. */
    void requireReplication() throws IOException, SQLException {
        standby().awaitCaughtUp();
    }

    private BankStandby standby() {
        return Objects.requireNonNull(standby, "this set-up has no standby");
    }

    /** @param apps those that die together with the server */
    Blow blow(PlannedFault fault, List<AppSeat> apps) {
        String victim = fault.victim();
        return switch (fault.kind()) {
            case STANDBY_AWAY -> new Blow(victim, this::cutOff, standby()::reconnect);
            case STANDBY_AWAY_PROMOTED -> new Blow(victim, this::cutOff, () -> promoteSynchronous(apps));
            case STANDBY_AWAY_CRASH_PROMOTED -> new Blow(victim, this::cutOffAndCrash, () -> promoteSynchronous(apps));
            case LAGGING_STANDBY_PROMOTED -> new Blow(victim, this::cutOff, () -> promoteLagging(apps));
            case BACKUP_RESTORED -> new Blow(victim, () -> backup = server.backUp(), () -> restore(apps));
            case SWITCHOVER -> new Blow(victim, this::beginSwitchover, standby()::completeSwitchover);
            default -> throw new IllegalArgumentException(fault.kind() + " is no failover");
        };
    }

    /** Waits for a moment at which apps are working, so that branches are prepared when the standby is cut off. */
    private void cutOff() throws IOException, SQLException, InterruptedException {
        awaitNewTransfer(BUSY_TIMEOUT);
        standby().cutOff();
    }

    /** After the restart, commits that waited for the standby are visible, although it does not have them. */
    private void cutOffAndCrash() throws IOException, SQLException, InterruptedException {
        cutOff();
        Thread.sleep(PlannedFaultKind.STALL.toMillis());
        server.lives().crash();
        server.startAgain();
    }

    /** Begins only while apps are working, which also shows that they have recovered from the previous switchover. */
    private void beginSwitchover() throws IOException, SQLException, InterruptedException {
        requireNewTransfer();
        standby().beginSwitchover();
    }

    private void promoteSynchronous(List<AppSeat> apps) throws IOException, SQLException {
        kill(apps);
        standby().failOver();
        startAgain(apps);
        standby = server.standby(true);
    }

    private void promoteLagging(List<AppSeat> apps) throws IOException, SQLException, InterruptedException {
        requireNoticeableLoss();
        long atMs = kill(apps);
        BankStandby.Promotion promotion = standby().failOver();
        startAgain(apps);
        boolean reported = awaitReport();
        Contents suspended = Banks.contents(server);
        try (BankServer old = promotion.formerPrimary().open()) {
            loss = new Loss(
                    atMs,
                    reported,
                    suspended,
                    Banks.contents(old),
                    gtrids(old.prepared()),
                    gtrids(promotion.prepared()));
        }
        await(TIMEOUT, this::closeIncidents);
    }

    private void restore(List<AppSeat> apps) throws IOException, SQLException, InterruptedException {
        requireNoticeableLoss();
        long atMs = kill(apps);
        BankBackup newest = Objects.requireNonNull(backup).restore();
        startAgain(apps);
        boolean reported = awaitReport();
        loss = Loss.repaired(atMs, reported, Banks.contents(server));
        newest.restore();
        Thread.sleep(OPERATOR_DELAY.toMillis());
        await(TIMEOUT, this::closeIncidents);
    }

    /**
     * Waits until a transfer is committed that was not even prepared before. Its loss has to be noticed, which is not
     * promised for work in one database alone (docs/operations/incidents.md). Returns false if there is none in time.
     */
    private boolean awaitNewTransfer(Duration timeout) throws SQLException, InterruptedException {
        int before = server.prepared().size() + Banks.transfers(server);
        return await(timeout, () -> Banks.transfers(server) - server.prepared().size() > before);
    }

    private void requireNewTransfer() throws IOException, SQLException, InterruptedException {
        if (!awaitNewTransfer(TIMEOUT)) {
            throw new IOException("no transfer was committed in " + TIMEOUT.toSeconds() + " s");
        }
    }

    private void requireNoticeableLoss() throws IOException, SQLException, InterruptedException {
        requireNewTransfer();
        if (!(server instanceof PostgresBankServer)) {
            requireNewReports();
        }
    }

    /**
     * MariaDB and MySQL may lose the last second of work of killed apps unnoticed (docs/operations/incidents.md). So this waits
     * until one app has reported two more steps of its commit counter, of which the first may be an old one.
     */
    private void requireNewReports() throws IOException, InterruptedException {
        Map<Long, Set<Long>> stepsByWriter = new HashMap<>();
        boolean reported = await(TIMEOUT, () -> {
            operator.counters(server.bank().name())
                    .forEach(counter -> stepsByWriter
                            .computeIfAbsent(counter.writer(), writer -> new HashSet<>())
                            .add(counter.steps()));
            return stepsByWriter.values().stream().anyMatch(steps -> steps.size() > 2);
        });
        if (!reported) {
            throw new IOException("the apps reported no commits to the group in " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static Set<Gtrid> gtrids(List<String> prepared) {
        return prepared.stream().flatMap(name -> Banks.gtridIn(name).stream()).collect(Collectors.toSet());
    }

    /** Kills the server and these apps. Returns a time at which the server was dead. */
    private long kill(List<AppSeat> apps) {
        apps.forEach(AppSeat::kill);
        server.lives().crash();
        return System.currentTimeMillis();
    }

    private static void startAgain(List<AppSeat> apps) throws IOException {
        for (AppSeat app : apps) {
            app.startAgain();
        }
    }

    private boolean awaitReport() throws InterruptedException {
        boolean reported = await(
                TIMEOUT, () -> !operator.incidentsOfLoss(server.bank().name()).isEmpty());
        Thread.sleep(OPERATOR_DELAY.toMillis());
        return reported;
    }

    /**
     * Closes the incidents that report the loss, if there was one. Agents may report further branches later.
     *
     * @return whether none was open
     * @throws IOException if no leader answers
     */
    boolean closeIncidents() throws IOException, InterruptedException {
        List<IncidentInfo> open = loss == null
                ? List.of()
                : operator.incidentsOfLoss(server.bank().name());
        for (IncidentInfo incident : open) {
            operator.closeIncident(incident);
        }
        return open.isEmpty();
    }

    Optional<Loss> loss() {
        return Optional.ofNullable(loss);
    }

    /** An exception counts as false, since the group or the database may be away. */
    private interface Condition {
        boolean holds() throws IOException, SQLException, InterruptedException;
    }

    private static boolean await(Duration timeout, Condition condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < deadline) {
            try {
                if (condition.holds()) {
                    return true;
                }
            } catch (IOException | SQLException away) {
                // It is asked again.
            }
            Thread.sleep(POLL.toMillis());
        }
        return false;
    }

    @Override
    public void close() {
        BankStandby last = standby;
        if (last != null) {
            last.close();
        }
    }
}
