package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.InProcessGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.leader.Participant;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Curator's leader election, in an application that starts before the group does. */
class LeaderLatchIT {

    @Test
    void aLatchThatStartsBeforeTheGroupIsElectedOnce(@TempDir Path folder) throws Exception {
        try (Ensemble group = new Ensemble(folder, 1, 0)) {
            CuratorFramework curator =
                    group.keep(CuratorFrameworkFactory.newClient(group.addresses(), new RetryUntilElapsed(60_000, 50)));
            curator.start();
            List<String> events = new CopyOnWriteArrayList<>();
            LeaderLatch latch = group.keep(new LeaderLatch(curator, "/election", "early"));
            latch.addListener(new LeaderLatchListener() {
                @Override
                public void isLeader() {
                    events.add("elected");
                }

                @Override
                public void notLeader() {
                    events.add("lost leadership");
                }
            });
            latch.start();
            assertThatThrownBy(() -> curator.getZookeeperClient().getZooKeeper().exists("/", false))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
            assertThat(events).isEmpty();

            group.start();

            await().atMost(TIMEOUT).until(() -> !events.isEmpty());
            assertThat(latch.getParticipants()).containsExactly(new Participant("early", true));
            assertThat(events).containsExactly("elected");
        }
    }
}
