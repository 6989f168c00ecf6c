package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Times at which an agent tells the leader how its database is. */
class ResourceReporterTest {

    private static final VitalSigns ACTIVE = signs(true);

    private long nowMs = -7;
    private boolean broken;
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private final List<AgentReport> told = new ArrayList<>();

    private final Host host = made(Host.class, (proxy, method, none) -> TimeUnit.MILLISECONDS.toNanos(nowMs));
    private final ResourceReporter leader = new ResourceReporter(made(AgentPort.class, (proxy, method, arguments) -> {
        if (method.getName().equals("host")) {
            return host;
        }
        told.add((AgentReport) arguments[0]);
        if (broken) {
            throw new IllegalStateException("a fault");
        }
        return answer;
    }));

    private static <T> T made(Class<T> type, InvocationHandler by) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, by));
    }

    private static VitalSigns signs(boolean active) {
        return new VitalSigns(
                new ResourceName("orders"), active, true, true, 5, 1, 0, -1, -1, new PreparedUse(3, 100), List.of());
    }

    private void tellAfter(long ms, VitalSigns signs) {
        nowMs += ms;
        leader.tell(signs);
    }

    @Test
    void theActiveAgentTellsItInEachRoundButNotInEveryShortOne() {
        tellAfter(0, signs(false));
        assertThat(told).isEmpty();
        tellAfter(0, ACTIVE);
        tellAfter(200, ACTIVE);
        assertThat(told).containsExactly(ACTIVE.report());
        tellAfter(2_800, ACTIVE);
        assertThat(told).hasSize(2);
    }

    @Test
    void oneReportIsUnderWayAtATimeAndALostOneIsNotRepeated() {
        answer = new CompletableFuture<>();
        tellAfter(0, ACTIVE);
        tellAfter(60_000, ACTIVE);
        assertThat(told).hasSize(1);
        answer.completeExceptionally(new IllegalStateException("the leader runs the first release"));
        tellAfter(0, ACTIVE);
        assertThat(told).hasSize(2);
    }

    @Test
    void aFaultOnTheWayDoesNotEndTheAgent() {
        broken = true;
        tellAfter(0, ACTIVE);
        broken = false;
        tellAfter(3_000, ACTIVE);
        assertThat(told).hasSize(2);
    }
}
