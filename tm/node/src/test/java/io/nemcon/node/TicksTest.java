package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.host.Host;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicksTest {

    private final List<Long> pausesNs = new ArrayList<>();
    private final Deque<Runnable> scheduled = new ArrayDeque<>();
    private final Deque<Runnable> onApplyThread = new ArrayDeque<>();
    private boolean idle;
    private boolean full;
    private int looks;

    private final Host.Timer timer = new Host.Timer() {
        @Override
        public boolean schedule(Runnable task, long delayNanos) {
            pausesNs.add(delayNanos);
            return scheduled.add(task);
        }

        @Override
        public void repeat(Runnable task, long intervalNanos) {
            throw new AssertionError("the interval changes");
        }

        @Override
        public void close() {}
    };

    private final Ticks ticks =
            new Ticks(timer, action -> !full && onApplyThread.add(action), () -> looks++, () -> idle);

    private void tick() {
        scheduled.remove().run();
    }

    @Test
    void idleNodeTicksSlowlyUntilThereIsWork() {
        ticks.start();
        idle = true;
        tick();
        onApplyThread.remove().run();
        tick();
        idle = false;
        onApplyThread.remove().run();
        tick();

        assertThat(pausesNs).containsExactly(Ticks.OFTEN_NS, Ticks.OFTEN_NS, Ticks.SELDOM_NS, Ticks.OFTEN_NS);
    }

    @Test
    void tickIsQueuedOnlyOnceAndRetriedIfApplyQueueWasFull() {
        ticks.start();
        full = true;
        tick();
        full = false;
        tick();
        tick();

        assertThat(onApplyThread).hasSize(1);
        onApplyThread.remove().run();
        assertThat(looks).isEqualTo(1);
    }
}
