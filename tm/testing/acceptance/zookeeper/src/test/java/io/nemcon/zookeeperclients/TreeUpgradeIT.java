package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling restart, as in an upgrade, while transactions go on and the tree is in use. */
@Tag("release")
class TreeUpgradeIT {

    @Test
    void sessionsOfTheTreeOutliveARollingUpgrade(@TempDir Path folder) throws Exception {
        try (TmGroup group = TmGroup.start(folder, Groups.THREE_NODES);
                Nemcon nemcon = Nemcon.open(NemconConfig.group(group.endpoints()));
                Workers transactions = new Workers();
                Recipes recipes = new Recipes(group)) {
            transactions.repeat(() -> commitUnderLock(nemcon));
            List<TmNodeProcess> nodes = group.nodes();
            for (TmNodeProcess node : nodes) {
                Groups.awaitServing(node);
            }

            recipes.start();
            for (TmNodeProcess node : nodes) {
                upgrade(node);
                Groups.awaitServing(node);
                recipes.awaitProgress();
                transactions.awaitProgress();
            }

            assertThat(recipes.disconnects()).isPositive();
            recipes.stopAndCheck();
            transactions.stop();
        }
    }

    private static void upgrade(TmNodeProcess node) throws Exception {
        node.process().close();
        node.startAgain(GroupLaunch.COMMAND_LINE);
    }

    /** Returns whether it has committed. A change of the leader may roll a transaction back. */
    private static boolean commitUnderLock(Nemcon nemcon) throws Exception {
        LockingTransaction transaction = nemcon.userTransaction();
        try {
            transaction.begin();
            transaction.lock("account");
            transaction.commit();
            return true;
        } catch (RollbackException | SystemException | LockException failed) {
            if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                transaction.rollback();
            }
            return false;
        }
    }
}
