package io.nemcon.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class NeededTimerTest {

    /** Runs what is scheduled when the test says so. */
    private static final class HandTimer implements Host.Timer {

        final Queue<Runnable> scheduled = new ArrayDeque<>();

        @Override
        public boolean schedule(Runnable task, long delayNanos) {
            return scheduled.add(task);
        }

        @Override
        public void repeat(Runnable task, long intervalNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}

        void fire() {
            scheduled.remove().run();
        }
    }

    private final HandTimer hand = new HandTimer();
    private int work;
    private int runs;
    private final NeededTimer timer = new NeededTimer(hand, 1, () -> work > 0, () -> {
        runs++;
        work = Math.max(0, work - 1);
    });

    @Test
    void timerRunsOnlyWhileThereIsWork() {
        assertThat(hand.scheduled).isEmpty();
        work = 3;

        timer.wake();
        timer.wake();

        assertThat(hand.scheduled).hasSize(1);
        hand.fire();
        hand.fire();
        hand.fire();
        assertThat(hand.scheduled).isEmpty();
        assertThat(runs).isEqualTo(3);
        work = 1;
        timer.wake();
        hand.fire();
        assertThat(runs).isEqualTo(4);
    }

    /** Whoever gives it work in that moment has found it running, and counts on it. */
    @Test
    void workArrivingWhileTimerGoesIdleReschedulesIt() {
        boolean[] comes = {true};
        NeededTimer[] late = new NeededTimer[1];
        late[0] = new NeededTimer(
                hand,
                1,
                () -> {
                    boolean there = work > 0;
                    if (comes[0]) {
                        comes[0] = false;
                        work = 1;
                        late[0].wake();
                    }
                    return there;
                },
                () -> runs++);

        late[0].wake();
        hand.fire();

        assertThat(hand.scheduled).hasSize(1);
    }

    @Test
    void aTaskThatFailsIsRunAgain() {
        work = 1;
        NeededTimer failing = new NeededTimer(hand, 1, () -> work > 0, () -> {
            throw new IllegalStateException("planned");
        });
        failing.wake();

        try {
            hand.fire();
        } catch (IllegalStateException planned) {
            assertThat(planned).hasMessage("planned");
        }

        assertThat(hand.scheduled).hasSize(1);
    }
}
