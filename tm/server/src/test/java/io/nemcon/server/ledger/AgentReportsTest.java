package io.nemcon.server.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.ResourceName;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The leader remembers the latest report on each resource, for half a minute. */
class AgentReportsTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    private long nowMs = 7;
    private final AgentReports reports = new AgentReports((Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, none) -> TimeUnit.MILLISECONDS.toNanos(nowMs)));

    private static AgentReport report(String resource, long prepared) {
        return new AgentReport(new ResourceName(resource), 0, prepared, 9, 1, null, 1, 0, 0, List.of());
    }

    @Test
    void theLatestReportCountsUntilItIsOld() {
        reports.heard(report("orders", 1));
        reports.heard(report("orders", 2));
        nowMs += AgentReports.KEPT_MS;

        assertThat(reports.of(List.of(ORDERS, new ResourceName("stock"))))
                .containsExactly(report("orders", 2).after(AgentReports.KEPT_MS));
        nowMs++;
        assertThat(reports.of(List.of(ORDERS))).isEmpty();
    }

    @Test
    void atTheLimitOldReportsMakeRoomAndNewOnesAreRefused() {
        for (int i = 0; i < AgentReports.RESOURCES_MAX; i++) {
            reports.heard(report("db" + i, 1));
        }
        reports.heard(report("db7", 2));
        assertThatThrownBy(() -> reports.heard(report("orders", 1)))
                .isInstanceOf(GroupException.class)
                .hasMessageContaining("limit reportsMax of 10000");
        nowMs += AgentReports.KEPT_MS + 1;
        reports.heard(report("orders", 1));
        assertThat(reports.of(List.of(ORDERS))).hasSize(1);
    }

    @Test
    void nobodyGetsMoreThanAPageAtOnce() {
        assertThatThrownBy(() -> reports.of(Collections.nCopies(1_001, ORDERS)))
                .isInstanceOf(GroupException.class)
                .hasMessageContaining("at most 1000 resources (pageRowsMax), but this one asks for 1001");
    }

    @Test
    void anHourIsKeptAsTheHighestNumbersOfEachMinute() {
        for (int minute = 0; minute < 70; minute++) {
            reports.heard(report("orders", minute));
            nowMs += 30_000;
            reports.heard(report("orders", minute % 2 == 0 ? 100 : 0));
            nowMs += 30_000;
        }

        List<ReportHistory.Point> points = reports.historyOf(ORDERS).points();
        assertThat(points).hasSize(59);
        assertThat(points.get(58)).isEqualTo(new ReportHistory.Point(60_000, 69, -1, -1, 1));
        assertThat(points.get(57).prepared()).isEqualTo(100);
        nowMs += 600_000;
        assertThat(reports.historyOf(ORDERS).points()).as("its agent is gone").hasSize(49);
        assertThat(reports.historyOf(new ResourceName("stock")).points()).isEmpty();
    }

    @Test
    void aNewTermBeginsAnew() {
        reports.inTerm(3).heard(report("orders", 1));
        nowMs += 5_000;
        assertThat(reports.inTerm(3).historyOf(ORDERS).keptMs()).isEqualTo(5_000);
        assertThat(reports.inTerm(4).historyOf(ORDERS)).isEqualTo(new ReportHistory(0, List.of()));
        assertThat(reports.inTerm(4).of(List.of(ORDERS))).isEmpty();
    }

    @Test
    void aHistoryIsReadAsItWasWrittenAndALaterReleaseMayAddFields() {
        ReportHistory history = new ReportHistory(
                90_000,
                List.of(new ReportHistory.Point(61_000, 1, 2, 3, 4), new ReportHistory.Point(0, 9, -1, -1, -1)));
        byte[] bytes = history.toBytes();
        assertThat(ReportHistory.fromBytes(bytes)).isEqualTo(history);
        assertThat(ReportHistory.fromBytes(Arrays.copyOf(bytes, bytes.length + 3)))
                .isEqualTo(history);
    }

    @Test
    void itIsReadAsItWasWrittenAndALaterReleaseMayAddFields() {
        AgentReport all = new AgentReport(
                ORDERS,
                5,
                3,
                100,
                5_000,
                new AgentReport.Undo(1, 2, 3),
                AgentReport.NONE,
                4,
                2,
                List.of("slow", "full"));
        assertThat(AgentReport.decode(AgentReport.encode(List.of(all, report("stock", 1)))))
                .containsExactly(all, report("stock", 1));
        byte[] later = Arrays.copyOf(all.toBytes(), all.toBytes().length + 9);
        assertThat(AgentReport.fromBytes(later)).isEqualTo(all);
    }
}
