package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Metrics of a node, as Prometheus reads them. */
class NodeMetersTest {

    private final NodeMeters node = new NodeMeters("orders");
    private final HttpRoute page = node.route();

    @Test
    void theVersionIsALabel() throws Exception {
        node.version("nemcon 1.2.3+0123456789");

        assertThat(Pages.valueOf(page, "nemcon_build_info{group=\"orders\",version=\"nemcon 1.2.3+0123456789\"}"))
                .isOne();
    }

    @Test
    void theStateOfTheNodeIsReadWithThePage() throws Exception {
        node.opened(new FixedReadings());

        for (Map.Entry<String, Double> series : Map.of(
                        "nemcon_raft_term{group=\"orders\"}", 3.0,
                        "nemcon_raft_leader{group=\"orders\"}", 1.0,
                        "nemcon_raft_applied_lag{group=\"orders\"}", 1.0,
                        "nemcon_raft_peer_up{group=\"orders\",peer=\"tm2:7650\"}", 0.0,
                        "nemcon_raft_peer_lag{group=\"orders\",peer=\"tm2:7650\"}", 7.0,
                        "nemcon_connections_refused_total{group=\"orders\"}", 5.0,
                        "nemcon_sessions{group=\"orders\"}", 0.0,
                        "nemcon_incidents{group=\"orders\",kind=\"lost_branch\"}", 0.0)
                .entrySet()) {
            assertThat(Pages.valueOf(page, series.getKey())).as(series.getKey()).isEqualTo(series.getValue());
        }
        assertThat(Pages.valueOf(page, "nemcon_disk_free_bytes{group=\"orders\"}"))
                .isPositive();
        assertThat(Pages.valueOf(page, "process_resident_memory_bytes{group=\"orders\"}"))
                .isPositive();
        assertThat(Pages.valueOf(page, "process_cpu_seconds_total{group=\"orders\"}"))
                .isPositive();
    }

    @Test
    void whatHappensIsCountedAndTimed() throws Exception {
        node.answered("decide", "ok", 4_000_000);
        node.answered("decide", "not_leader", 100_000);
        node.committed(
                List.of(
                        new Result.Decided(Outcome.COMMITTED, Reason.NONE),
                        new Result.Decided(Outcome.PENDING, Reason.NONE),
                        new Result.LockDeadlock("a waits for b waits for a"),
                        new Result.Refused("limit locksMax reached"),
                        new Result.Suspended(new ResourceName("stock"))),
                2_000_000);

        assertThat(Pages.valueOf(
                        page,
                        "nemcon_requests_seconds_bucket{group=\"orders\",kind=\"decide\",result=\"ok\",le=\"0.005\"}"))
                .isEqualTo(1);
        assertThat(Pages.valueOf(
                        page,
                        "nemcon_requests_seconds_bucket{group=\"orders\",kind=\"decide\",result=\"ok\",le=\"0.0025\"}"))
                .isZero();
        assertThat(Pages.valueOf(page, "nemcon_decisions_total{group=\"orders\",outcome=\"committed\"}"))
                .isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_decisions_total{group=\"orders\",outcome=\"aborted\"}"))
                .isZero();
        assertThat(Pages.valueOf(page, "nemcon_locks_deadlocks_total{group=\"orders\"}"))
                .isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_commands_refused_total{group=\"orders\"}"))
                .isEqualTo(1);
        assertThat(Pages.valueOf(page, "nemcon_raft_commands_total{group=\"orders\"}"))
                .isEqualTo(5);
    }

    /** It is done thousands of times a second by the threads that do the node's work. */
    @Test
    void toMeasureARequestTakesNoMemory() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = 0;
        for (int i = -1; i < 1_000; i++) {
            node.answered("decide", "ok", i);
            node.forced(i);
            if (i < 0) {
                before = threads.getCurrentThreadAllocatedBytes();
            }
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1_000);
    }

    @Test
    void thePageCanOnlyBeRead() throws Exception {
        assertThat(page.answer(new HttpAsk("POST", "/metrics", Map.of(), new byte[0], "", false))
                        .status())
                .isEqualTo(405);
    }
}
