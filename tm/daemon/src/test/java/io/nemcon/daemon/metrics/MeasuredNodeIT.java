package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a node that an application works with. */
class MeasuredNodeIT {

    @TempDir
    private Path folder;

    @Test
    void aLockOfAnApplicationIsSeenInRequestsEntriesAndForcedWrites() throws Exception {
        String address = FreePorts.address();
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of("node.listen=" + address, "data.folder=" + folder));
        NodeMeters meters = new NodeMeters(config.group());
        HttpRoute page = meters.route();
        try (TmServer node = new TmServer(config, "test", meters)) {
            assertThat(Pages.valueOf(page, "nemcon_raft_has_leader{group=\"nemcon\"}"))
                    .as("before it starts")
                    .isZero();
            node.start();
            try (Nemcon application = Nemcon.open(NemconConfig.group(address).name("shop"))) {
                var lock = application.locks().lock("stock");
                lock.lock();
                try {
                    requireMetricsOfALock(page);
                } finally {
                    lock.unlock();
                }
            }
        }
        assertThat(Pages.read(page)).as("after its end").contains("nemcon_sessions{group=\"nemcon\"} NaN");
    }

    private static void requireMetricsOfALock(HttpRoute page) throws Exception {
        assertThat(Pages.valueOf(page, "nemcon_locks_held{group=\"nemcon\"}")).isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_sessions{group=\"nemcon\"}")).isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_raft_leader{group=\"nemcon\"}")).isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_raft_leader_changes_total{group=\"nemcon\"}"))
                .isEqualTo(1);
        for (String counted : List.of(
                "nemcon_requests_seconds_count{group=\"nemcon\",kind=\"acquire\",result=\"ok\"}",
                "nemcon_raft_commit_seconds_count{group=\"nemcon\"}",
                "nemcon_raft_fsync_seconds_count{group=\"nemcon\"}",
                "nemcon_connections{group=\"nemcon\"}")) {
            assertThat(Pages.valueOf(page, counted)).as(counted).isPositive();
        }
    }
}
