package io.nemcon.endtoend.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.demo.app.TransferApp;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Upgrades released nodes and applications under load, as docs/operations/upgrading.md describes it: the followers, then the
 * leader, and then the applications. One application has the group log its decisions, so its commits show that the
 * group has a quorum. The other one uses last resource commit. Older releases are stopped altogether,
 * and this build finishes what their killed applications have left.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RollingUpgradeIT extends EndToEnd {

    private static final String RELEASED_COMMAND_LINE = "io.nemcon.samples.NemconCommand";
    private static final String SAMPLES_APPLICATION = "io.nemcon.samples.demo.app.TransferApp";
    private static final String DEMO_APPLICATION = "io.nemcon.demo.app.TransferApp";
    private static final String CURRENT_APPLICATION = TransferApp.class.getName();
    private static final long BALANCE_EACH = 1_000;
    private static final int COMMITS_PER_PHASE = 20;

    private final List<BankApplication> started = new ArrayList<>();
    private final List<BankApplication> running = new ArrayList<>();
    private ServerDatabases databases;
    private TmGroup group;

    @Test
    @Tag("release")
    void theDataOfLedgerVersion13IsTakenOver() throws Exception {
        takeOver(Releases.builtFrom("8fbd05a"), DEMO_APPLICATION, 13, JvmLaunch.SMALL);
    }

    @Test
    @Tag("release")
    void theDataOfLedgerVersion11IsTakenOver() throws Exception {
        takeOver(Releases.builtFrom("cc0032a"), SAMPLES_APPLICATION, 11, JvmLaunch.SMALL);
    }

    @Test
    @Tag("release")
    void theDataOfLedgerVersion6IsTakenOver() throws Exception {
        takeOver(Releases.builtFrom("00b69b7"), SAMPLES_APPLICATION, 6, JvmLaunch.SMALL);
    }

    @Test
    @Tag("release")
    void theDataOfTheReleaseWithRocksDbIsTakenOver() throws Exception {
        takeOver(Releases.builtFrom("1f3b3e2"), SAMPLES_APPLICATION, 1, Releases.currentWithLogTakeover());
    }

    @Test
    void noCommitIsLostInAnUpgradeFromTheLatestRelease() throws Exception {
        JvmLaunch release = Releases.builtFrom(Releases.LATEST);
        JvmLaunch current = JvmLaunch.SMALL;
        startGroup(GroupLaunch.of(3).with(release), 14);
        BankApplication oldAuto = startApplication("old-auto", release, DEMO_APPLICATION, DecidedBy.AUTO);
        BankApplication oldGroup = startApplication("old-group", release, DEMO_APPLICATION, DecidedBy.GROUP);
        awaitCommits("before the upgrade");

        upgradeNodes(current);
        awaitLedgerVersion(LedgerVersions.OURS.newest());
        awaitCommits("with new nodes and old applications");

        stop(oldAuto);
        BankApplication newAuto = startApplication("new-auto", current, CURRENT_APPLICATION, DecidedBy.AUTO);
        awaitCommits("with an old and a new application");
        running.remove(oldGroup);
        oldGroup.process().kill(); // only the new release is left to recover its branches
        BankApplication newGroup = startApplication("new-group", current, CURRENT_APPLICATION, DecidedBy.GROUP);
        awaitCommits("after the upgrade");

        awaitRecoveryOf(oldGroup);
        stop(newAuto);
        stop(newGroup);
        assertThatEveryTransferEndedAsReported();
    }

    private void takeOver(JvmLaunch release, String oldMainClass, int ledgerVersion, JvmLaunch current)
            throws Exception {
        startGroup(GroupLaunch.of(3).with(release).withMain(RELEASED_COMMAND_LINE), ledgerVersion);
        List<BankApplication> old = List.of(
                startApplication("old-auto", release, oldMainClass, DecidedBy.AUTO),
                startApplication("old-group", release, oldMainClass, DecidedBy.GROUP));
        awaitCommits("before the upgrade");
        running.clear();
        for (BankApplication application : old) {
            application.process().kill();
        }
        for (TmNodeProcess node : group.nodes()) {
            node.process().close();
        }

        for (TmNodeProcess node : group.nodes()) {
            node.startAgain(GroupLaunch.of(3).with(current));
        }
        awaitLedgerVersion(LedgerVersions.OURS.newest());
        BankApplication successor = startApplication("new-auto", current, CURRENT_APPLICATION, DecidedBy.AUTO);
        awaitCommits("after the upgrade");

        for (BankApplication application : old) {
            awaitRecoveryOf(application);
        }
        stop(successor);
        assertThatEveryTransferEndedAsReported();
    }

    private void startGroup(GroupLaunch launch, int ledgerVersion) throws Exception {
        databases = startDatabases();
        databases.create(BankApplication.ACCOUNTS, BALANCE_EACH);
        group = teardown.add(TmGroup.start(folder, launch));
        awaitLedgerVersion(ledgerVersion);
    }

    private void awaitRecoveryOf(BankApplication killed) throws Exception {
        Set<String> sessions = killed.sessionPrefixes();
        await("recovery of the killed application")
                .atMost(TIMEOUT)
                .until(() -> databases.nothingLeftOf(killed.process().name(), sessions));
    }

    private void upgradeNodes(JvmLaunch current) throws Exception {
        TmNodeProcess leader = group.awaitLeader();
        for (TmNodeProcess node : group.nodes()) {
            if (!node.equals(leader)) {
                upgradeNode(node, current);
            }
        }
        shell().expect(0, "transfer-leader", "--to", group.otherThan(leader).address());
        awaitCommits("with a new leader and an old follower");
        upgradeNode(leader, current);
    }

    private void upgradeNode(TmNodeProcess node, JvmLaunch current) throws Exception {
        node.process().close();
        awaitCommits("while " + node.name() + " is down");
        long missedIndex = group.awaitStatus(group.awaitLeader()).appliedIndex();
        node.startAgain(GroupLaunch.of(3).with(current));
        group.awaitStatus(node, status -> status.appliedIndex() >= missedIndex);
        awaitCommits("after the upgrade of " + node.name());
    }

    private void awaitLedgerVersion(int version) throws Exception {
        for (TmNodeProcess node : group.nodes()) {
            group.awaitStatus(node, status -> status.ledgerVersion() == version);
        }
    }

    private BankApplication startApplication(String name, JvmLaunch release, String mainClass, DecidedBy decidedBy)
            throws Exception {
        BankApplication application = teardown.add(
                BankApplication.start(name, release, mainClass, decidedBy, group.endpoints(), databases, folder));
        started.add(application);
        running.add(application);
        return application;
    }

    private void stop(BankApplication application) throws Exception {
        running.remove(application);
        application.stop(TIMEOUT);
    }

    /** Waits for new commits of each running application. It counts them in the notes, which never lag. */
    private void awaitCommits(String phase) throws Exception {
        for (BankApplication application : running) {
            application.awaitReady(TIMEOUT);
            int wanted = application.transfers(ObservedOutcome.COMMITTED).size() + COMMITS_PER_PHASE;
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(
                            application.transfers(ObservedOutcome.COMMITTED).size())
                    .as(() -> "commits " + phase + "; " + application.process().obituary())
                    .isGreaterThanOrEqualTo(wanted));
            System.out.println(phase + ": " + application.process().name() + " has " + wanted + " commits or more");
        }
    }

    private void assertThatEveryTransferEndedAsReported() throws Exception {
        assertThat(databases.prepared()).as("prepared branches").isZero();
        assertThat(databases.money()).isEqualTo(2 * BALANCE_EACH * BankApplication.ACCOUNTS);
        Set<Gtrid> stored = databases.both().get(0).transfers();
        assertThat(databases.both().get(1).transfers()).isEqualTo(stored);
        for (BankApplication application : started) {
            assertThat(application.transfers(ObservedOutcome.COMMITTED))
                    .as("acknowledged commits of %s", application.process().name())
                    .allMatch(note -> stored.contains(note.gtrid()));
            assertThat(application.transfers(ObservedOutcome.ROLLED_BACK))
                    .as("rollbacks of %s", application.process().name())
                    .noneMatch(note -> stored.contains(note.gtrid()));
        }
        shell().expect(0, "incident", "list", "--check");
        assertThat(group.processes()).allMatch(ChildProcess::isAlive);
    }

    private NemconShell shell() {
        return new NemconShell("--nodes", group.endpoints(), "--timeout", "60000");
    }
}
