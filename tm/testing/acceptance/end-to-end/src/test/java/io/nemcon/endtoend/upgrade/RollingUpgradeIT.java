package io.nemcon.endtoend.upgrade;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import org.junit.jupiter.api.Test;

/**
 * Upgrades released nodes and applications under load, as docs/operations/upgrading.md describes it: the followers, then the
 * leader, and then the applications. One application has the group log its decisions, so its commits show that the
 * group has a quorum. The other one uses last resource commit.
 */
class RollingUpgradeIT extends UpgradeUnderLoad {

    @Test
    void noCommitIsLostInAnUpgradeFromTheLatestRelease() throws Exception {
        JvmLaunch release = Releases.builtFrom(Releases.LATEST);
        JvmLaunch current = JvmLaunch.SMALL;
        createBanks();
        group = teardown.add(TmGroup.start(folder, GroupLaunch.of(3).with(release)));
        awaitLedgerVersion(14);
        BankApplication oldAuto = startApplication("old-auto", release, DEMO_APPLICATION, DecidedBy.AUTO);
        BankApplication oldGroup = startApplication("old-group", release, DEMO_APPLICATION, DecidedBy.GROUP);
        awaitCommits("before the upgrade");

        upgradeNodes(current);
        awaitLedgerVersion(LedgerVersions.OURS.newest());
        awaitCommits("with new nodes and old applications");

        stop(oldAuto);
        BankApplication newAuto = startApplication("new-auto", current, CURRENT_APPLICATION, DecidedBy.AUTO);
        awaitCommits("with an old and a new application");
        kill(oldGroup); // only the new release is left to recover its branches
        BankApplication newGroup = startApplication("new-group", current, CURRENT_APPLICATION, DecidedBy.GROUP);
        awaitCommits("after the upgrade");

        awaitRecoveryOf(oldGroup);
        stop(newAuto);
        stop(newGroup);
        assertThatEveryTransferEndedAsReported();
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
}
