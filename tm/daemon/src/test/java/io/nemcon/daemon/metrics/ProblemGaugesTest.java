package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.rules.NodeRules;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.node.health.Area;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProblemGaugesTest {

    private static final String NO_LEADER = "nemcon_problems{rule=\"no_leader\",severity=\"critical\"}";
    private static final String NO_AGENT = "nemcon_problems{rule=\"no_agent\",severity=\"warning\"}";

    private final Meters meters = new Meters(Tags.empty());
    private final CompletableFuture<HealthReport> result = new CompletableFuture<>();
    private final ProblemGauges gauges = new ProblemGauges(Host.real(), meters, result::get);
    private boolean following;
    private final HttpRoute page = new MetricsRoute(meters.registry(), () -> gauges.refresh(following));

    private double onceChecked(String series) throws Exception {
        double value = Pages.valueOf(page, series);
        while (Double.isNaN(value)) {
            value = Pages.valueOf(page, series);
        }
        return value;
    }

    @Test
    void aSlowCheckDoesNotHoldUpTheScrapeAndWithoutALeaderNothingIsCalledWell() throws Exception {
        assertThat(Pages.valueOf(page, NO_LEADER)).isNaN();

        result.complete(new HealthReport(NodeRules.of(List.of(), false, false), Map.of(Area.CLUSTER, "")));

        assertThat(onceChecked(NO_LEADER)).isOne();
        assertThat(Pages.valueOf(page, NO_AGENT)).isNaN();
    }

    @Test
    void aLeaderThatBecomesAFollowerLeavesTheVerdictToItsSuccessor() throws Exception {
        result.complete(new HealthReport(List.of(), Map.of(Area.CLUSTER, "", Area.DATABASES, "")));
        assertThat(onceChecked(NO_AGENT)).isZero();

        following = true;

        assertThat(Pages.valueOf(page, NO_AGENT)).isNaN();
    }

    @Test
    void aProblemOfADatabaseHasASeriesWithItsNameUntilTheNodeFollows() throws Exception {
        Problem down = new Problem(Rule.NO_AGENT, "stock", "stock", "", "", 0, "", "");
        result.complete(new HealthReport(List.of(down), Map.of(Area.DATABASES, "")));
        assertThat(onceChecked(NO_AGENT)).isOne();

        assertThat(Pages.valueOf(
                        page, "nemcon_resource_problems{resource=\"stock\",rule=\"no_agent\",severity=\"warning\"}"))
                .isOne();

        following = true;
        assertThat(Pages.read(page)).doesNotContain("stock");
    }
}
