package io.nemcon.endtoend.upgrade;

import static io.nemcon.endtoend.upgrade.CommittingApplication.DECIDED_BY_GROUP;
import static io.nemcon.endtoend.upgrade.CommittingApplication.UNDO;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.node.NodeStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills all nodes and applications of a release that cannot run beside this build, and starts this build on their data.
 * Besides transfers that are interrupted at random, the old release leaves these transactions:
 *
 * <ul>
 *   <li>One that the group has decided to commit, with a prepared branch and a branch in undo mode.
 *   <li>An undecided one with the same branches, so that this build has to undo from the old undo log.
 *   <li>One with a prepared branch, whose commit only its last resource knows.
 * </ul>
 *
 * <p>The first release has neither undo mode nor last resource commit. It leaves two prepared branches of each of the
 * first two transactions.
 *
 * <p>One node has the decided transaction in a snapshot, and the others in their logs. Only the old release's own
 * programs talk to its nodes.
 */
@Tag("release")
class OlderDataIT extends UpgradeUnderLoad {

    private static final String OLD_COMMAND_LINE = "io.nemcon.samples.NemconCommand";
    private static final String SAMPLES_APPLICATION = "io.nemcon.samples.demo.app.TransferApp";
    private static final String SNAPSHOT = "snapshot_";

    private final List<Counters> counters = new ArrayList<>();
    private JvmLaunch release;
    private TmNodeProcess snapshotting;
    private PostgresServer server;
    private List<BankApplication> killed;

    @Test
    void theDataOfLedgerVersion13IsTakenOver() throws Exception {
        startOldRelease("8fbd05a", DEMO_APPLICATION, 13);
        takeOverWithUndoAndLastResource();
    }

    @Test
    void theDataOfLedgerVersion11IsTakenOver() throws Exception {
        startOldRelease("cc0032a", SAMPLES_APPLICATION, 11);
        takeOverWithUndoAndLastResource();
    }

    @Test
    void theDataOfLedgerVersion6IsTakenOver() throws Exception {
        startOldRelease("00b69b7", SAMPLES_APPLICATION, 6);
        takeOverWithUndoAndLastResource();
    }

    @Test
    void theDataOfTheReleaseWithRocksDbIsTakenOver() throws Exception {
        startOldRelease("1f3b3e2", SAMPLES_APPLICATION, 1);
        Counters decided = startCounters("decided");
        Counters undecided = startCounters("undecided");

        leaveDecided(decided);
        takeSnapshot();
        undecided.write();
        Signals.STOP.send(group.pids());
        undecided.vote();
        killEverything();
        assertThat(decided.unfinishedBranches()).isEqualTo(2);
        assertThat(undecided.unfinishedBranches()).isEqualTo(2);

        startThisBuild(Releases.currentWithLogTakeover());
        decided.awaitCommit();
        undecided.awaitRollback();
        assertThatWorkGoesOn();
    }

    private void takeOverWithUndoAndLastResource() throws Exception {
        Counters decided = startCounters("decided", DECIDED_BY_GROUP, UNDO);
        Counters undecided = startCounters("undecided", DECIDED_BY_GROUP, UNDO);
        Counters lastResource = startCounters("last");
        lastResource.commitUntilADatabaseDecides();

        leaveDecided(decided);
        takeSnapshot();
        undecided.write();
        lastResource.write();
        Signals.STOP.send(group.pids());
        undecided.vote();
        lastResource.decideInDatabase();
        killEverything();
        assertThat(decided.unfinishedBranches()).isEqualTo(2);
        assertThat(undecided.unfinishedBranches()).isEqualTo(2);
        assertThat(lastResource.unfinishedBranches()).isEqualTo(1);

        startThisBuild(JvmLaunch.SMALL);
        decided.awaitCommit();
        undecided.awaitRollback();
        lastResource.awaitCommit();
        assertThatWorkGoesOn();
    }

    /** Starts its nodes, and has its applications transfer money until they are killed. */
    private void startOldRelease(String commit, String application, int ledgerVersion) throws Exception {
        release = Releases.builtFrom(commit);
        GroupLaunch launch = GroupLaunch.of(3).with(release).withMain(OLD_COMMAND_LINE);
        createBanks();
        server = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start(folder, "counters"));
        group = teardown.add(TmGroup.startWithoutWaiting(folder, launch, WireEndpoints.free(launch.voters())));
        eventually().untilAsserted(() -> assertThat(oldStatus("ledgerVersion")).containsOnly(ledgerVersion));
        snapshotting = group.nodes().get(0);
        snapshotting.process().close();
        snapshotting.startAgain(launch.with(Releases.withTests(release)).withMain(SnapshottingNode.class));

        killed = List.of(
                startApplication("old-auto", release, application, DecidedBy.AUTO),
                startApplication("old-group", release, application, DecidedBy.GROUP));
        awaitCommits("before the upgrade");
        killed.forEach(this::kill);
    }

    /** Returns this number of each node, as the old command line reports it. */
    private List<Integer> oldStatus(String field) throws IOException, InterruptedException {
        List<String> status = List.of("status", "--nodes", group.endpoints(), "--output", "json");
        try (ChildProcess command =
                ChildProcess.start("status", folder.resolve("status.log"), release, OLD_COMMAND_LINE, status)) {
            return Pattern.compile("\"" + field + "\":(\\d+)")
                    .matcher(String.join("", command.awaitSuccess()))
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
        }
    }

    private Counters startCounters(String name, String... options) throws Exception {
        Counters started = teardown.add(new Counters(name, server, List.of(options)));
        counters.add(started);
        started.startOld(Releases.withTests(release), group.endpoints(), folder);
        return started;
    }

    /** Takes the databases away between the votes and the decision, so that the old release cannot finish the commit. */
    private void leaveDecided(Counters decided) throws IOException {
        decided.write();
        Signals.STOP.send(group.pids());
        decided.vote();
        decided.cutOffDatabases();
        Signals.CONT.send(group.pids());
        decided.awaitAcknowledgement();
    }

    /** Asks for snapshots until one covers all that a node has applied by now. */
    private void takeSnapshot() throws Exception {
        int applied = Collections.max(oldStatus("appliedIndex"));
        eventually().untilAsserted(() -> {
            snapshotting.process().tell("snapshot");
            assertThat(snapshotting.dataFolder().resolve("snapshots").toFile().list())
                    .anyMatch(name -> name.startsWith(SNAPSHOT)
                            && Integer.parseInt(name.substring(SNAPSHOT.length())) >= applied);
        });
    }

    /** The nodes are paused, so they never read the requests that wait for them. */
    private void killEverything() {
        counters.forEach(Counters::kill);
        group.processes().forEach(ChildProcess::kill);
    }

    private void startThisBuild(JvmLaunch nodes) throws Exception {
        for (TmNodeProcess node : group.nodes()) {
            node.startAgain(GroupLaunch.of(3).with(nodes));
        }
        awaitLedgerVersion(LedgerVersions.OURS.newest());
        assertThatAllNodesKnowTheSameCommits();
        leadBy(snapshotting);
        for (Counters each : counters) {
            each.startNew(group.endpoints(), folder);
        }
    }

    private void assertThatAllNodesKnowTheSameCommits() throws Exception {
        NodeStatus fromSnapshot = group.awaitStatus(snapshotting);
        assertThat(fromSnapshot.unfinished()).isPositive();
        for (TmNodeProcess node : group.nodes()) {
            assertThat(group.awaitStatus(node))
                    .extracting(NodeStatus::committed, NodeStatus::unfinished)
                    .containsExactly(fromSnapshot.committed(), fromSnapshot.unfinished());
        }
    }

    private void leadBy(TmNodeProcess node) {
        shell().expect(0, "transfer-leader", "--to", node.address());
    }

    /** A node that has replayed its whole log leads while the interrupted transfers are recovered. */
    private void assertThatWorkGoesOn() throws Exception {
        leadBy(group.otherThan(snapshotting));
        for (Counters each : counters) {
            each.updateUndoLog();
            each.commit();
        }
        BankApplication successor = startApplication("new-auto", JvmLaunch.SMALL, CURRENT_APPLICATION, DecidedBy.AUTO);
        awaitCommits("after the upgrade");
        for (BankApplication application : killed) {
            awaitRecoveryOf(application);
        }
        stop(successor);
        assertThatEveryTransferEndedAsReported();
    }
}
