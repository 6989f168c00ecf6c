package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmNodeProcess;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.awaitility.core.ConditionFactory;

/** The group that these tests start, and its Curator clients. */
final class Groups {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    static final GroupLaunch THREE_NODES = GroupLaunch.of(3).withZooKeeperPorts();

    /** The longest that a node grants, so that no session expires on a busy machine. */
    private static final int SESSION_TIMEOUT_MS = 40_000;

    private Groups() {}

    static ConditionFactory eventually() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20));
    }

    /** Returns a client that has begun to connect. */
    static CuratorFramework startClient(String endpoints) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(endpoints)
                .sessionTimeoutMs(SESSION_TIMEOUT_MS)
                .retryPolicy(new RetryUntilElapsed((int) TIMEOUT.toMillis(), 50))
                .build();
        client.start();
        return client;
    }

    /** Returns a connected client. Its node has applied everything that the group had committed before this call. */
    static CuratorFramework connect(String endpoints) throws InterruptedException {
        CuratorFramework client = startClient(endpoints);
        boolean connected = client.blockUntilConnected((int) TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (!connected) {
            client.close();
        }
        assertThat(connected).as("connected to " + endpoints).isTrue();
        return client;
    }

    static void awaitServing(TmNodeProcess node) throws InterruptedException {
        connect(node.zooKeeperEndpoint()).close();
    }
}
