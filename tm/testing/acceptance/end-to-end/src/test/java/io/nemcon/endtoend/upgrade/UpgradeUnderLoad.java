package io.nemcon.endtoend.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.id.Gtrid;
import io.nemcon.demo.app.TransferApp;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;

/** The common part of the upgrade tests: applications that transfer money, and the check of what they were told. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
abstract class UpgradeUnderLoad extends EndToEnd {

    static final String DEMO_APPLICATION = "io.nemcon.demo.app.TransferApp";
    static final String CURRENT_APPLICATION = TransferApp.class.getName();

    private static final long BALANCE_EACH = 1_000;
    private static final int COMMITS_PER_PHASE = 20;

    TmGroup group;

    private final List<BankApplication> started = new ArrayList<>();
    private final List<BankApplication> running = new ArrayList<>();
    private ServerDatabases databases;

    final void createBanks() throws Exception {
        databases = startDatabases();
        databases.create(BankApplication.ACCOUNTS, BALANCE_EACH);
    }

    final void awaitRecoveryOf(BankApplication killed) throws Exception {
        Set<String> sessions = killed.sessionPrefixes();
        await("recovery of the killed application")
                .atMost(TIMEOUT)
                .until(() -> databases.nothingLeftOf(killed.process().name(), sessions));
    }

    final void awaitLedgerVersion(int version) throws Exception {
        for (TmNodeProcess node : group.nodes()) {
            group.awaitStatus(node, status -> status.ledgerVersion() == version);
        }
    }

    final BankApplication startApplication(String name, JvmLaunch release, String mainClass, DecidedBy decidedBy)
            throws Exception {
        BankApplication application = teardown.add(
                BankApplication.start(name, release, mainClass, decidedBy, group.endpoints(), databases, folder));
        started.add(application);
        running.add(application);
        return application;
    }

    final void stop(BankApplication application) throws Exception {
        running.remove(application);
        application.stop(TIMEOUT);
    }

    final void kill(BankApplication application) {
        running.remove(application);
        application.process().kill();
    }

    /** Waits for new commits of each running application. It counts them in the notes, which never lag. */
    final void awaitCommits(String phase) throws Exception {
        for (BankApplication application : running) {
            application.awaitReady(TIMEOUT);
            int wanted = application.transfers(ObservedOutcome.COMMITTED).size() + COMMITS_PER_PHASE;
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(application
                                    .transfers(ObservedOutcome.COMMITTED)
                                    .size())
                            .as(() -> "commits " + phase + "; "
                                    + application.process().obituary())
                            .isGreaterThanOrEqualTo(wanted));
            System.out.println(phase + ": " + application.process().name() + " has " + wanted + " commits or more");
        }
    }

    final void assertThatEveryTransferEndedAsReported() throws Exception {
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

    final NemconShell shell() {
        return new NemconShell("--nodes", group.endpoints(), "--timeout", "60000");
    }
}
