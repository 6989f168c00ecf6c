package io.nemcon.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchNews;
import io.nemcon.node.watch.WatchPoint;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watch survives the node that served it: no event is missing, and none comes twice. */
class LastingWatchTest {

    /** A watch that was asked for at some node. */
    private record Asked(WatchPoint from, WatchListener listener) {}

    private final ClockWork host = new ClockWork();
    private final List<Asked> asked = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private int closed;
    private LastingWatch watch;

    /** Takes watches, and nothing else. */
    private final GroupChannel group = (GroupChannel) Proxy.newProxyInstance(
            GroupChannel.class.getClassLoader(), new Class<?>[] {GroupChannel.class}, (proxy, method, arguments) -> {
                assertThat(method.getName()).isEqualTo("watch");
                asked.add(new Asked((WatchPoint) arguments[1], (WatchListener) arguments[2]));
                return (Watch) () -> closed++;
            });

    @BeforeEach
    void begin() {
        watch = LastingWatch.begin(
                host,
                host.timer("test"),
                group,
                Topics.services(""),
                event -> told.add(
                        (event.fresh() ? "state " : "") + event.changes().size()));
        pass(Duration.ofMillis(1));
    }

    @AfterEach
    void end() {
        watch.close();
    }

    private void pass(Duration time) {
        host.pass(time.toNanos());
    }

    private static WatchNews event(boolean fresh, boolean complete, long index, int changes) {
        List<Change> some = new ArrayList<>();
        for (int i = 0; i < changes; i++) {
            some.add(new Change.InstanceRemoved(
                    new InstanceKey(new ServiceName("cart"), "i" + i), Removal.DEREGISTERED));
        }
        return new WatchNews(fresh, complete, new WatchPoint(7, index), some);
    }

    @Test
    void aNodeThatFallsSilentIsLeftForAnotherFromTheSamePoint() {
        asked.get(0).listener().told(event(true, true, 10, 3));
        pass(Duration.ofSeconds(4));
        asked.get(0).listener().told(event(false, true, 12, 0));
        pass(Duration.ofSeconds(4));
        assertThat(asked).as("a sign of life is enough").hasSize(1);
        assertThat(Duration.ofNanos(watch.ageNanos())).isEqualTo(Duration.ofSeconds(4));

        pass(Duration.ofSeconds(4));
        assertThat(asked).hasSize(2);
        assertThat(asked.get(1).from()).isEqualTo(new WatchPoint(7, 12));
        assertThat(closed).isEqualTo(1);
        asked.get(0).listener().told(event(false, true, 13, 1)); // it comes back, too late
        asked.get(1).listener().told(event(false, true, 13, 1));
        assertThat(told).containsExactly("state 3", "1");
    }

    @Test
    void whatWasToldInPartDoesNotCount() {
        asked.get(0).listener().told(event(true, true, 10, 0));
        asked.get(0).listener().told(event(false, false, 11, 5));
        asked.get(0).listener().lost("its node died", false);
        pass(Duration.ofSeconds(1));
        assertThat(asked.get(1).from()).isEqualTo(new WatchPoint(7, 10));
        asked.get(1).listener().told(event(false, false, 11, 5));
        asked.get(1).listener().told(event(false, true, 11, 2));
        assertThat(told).containsExactly("state 0", "7");
    }

    @Test
    void whoLostSomethingIsToldTheStateAnew() {
        asked.get(0).listener().told(event(true, true, 10, 3));
        watch.beginAnew();
        asked.get(0).listener().told(event(false, true, 11, 1));
        pass(Duration.ofMillis(1));
        assertThat(closed).isEqualTo(1);
        assertThat(asked).hasSize(2);
        assertThat(asked.get(1).from()).isEqualTo(WatchPoint.NOWHERE);
        asked.get(1).listener().told(event(true, true, 11, 4));
        assertThat(told).containsExactly("state 3", "state 4");
    }

    @Test
    void anewWhileTheNextAttemptIsOnItsWayMakesNoSecondOne() {
        asked.get(0).listener().told(event(true, true, 10, 3));
        asked.get(0).listener().lost("its node died", false);
        watch.beginAnew();
        pass(Duration.ofSeconds(1));
        assertThat(asked).hasSize(2);
        assertThat(asked.get(1).from()).isEqualTo(WatchPoint.NOWHERE);
    }

    @Test
    void aClosedOneIsAskedForNoMore() {
        watch.close();
        asked.get(0).listener().told(event(true, true, 10, 3));
        asked.get(0).listener().lost("its node died", false);
        pass(Duration.ofMinutes(1));
        assertThat(asked).hasSize(1);
        assertThat(closed).isEqualTo(1);
        assertThat(told).isEmpty();
    }
}
