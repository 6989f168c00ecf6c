package io.nemcon.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Over threads that run when the test says so, and a timer whose time it lets pass. */
class HelpedThreadTest {

    private final Deque<Runnable> threads = new ArrayDeque<>();
    private final Deque<Runnable> due = new ArrayDeque<>();
    private final List<String> ran = new ArrayList<>();

    private final HelpedThread workforce = new HelpedThread(
            new Host.Workforce() {
                @Override
                public boolean execute(Runnable task) {
                    return threads.add(task);
                }

                @Override
                public void close() {}
            },
            2,
            10,
            new Host.Timer() {
                @Override
                public boolean schedule(Runnable task, long delayNanos) {
                    return due.add(task);
                }

                @Override
                public void repeat(Runnable task, long intervalNanos) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void close() {}
            });

    /** To wake a thread for each of many short tasks takes longer than they do. */
    @Test
    void singleThreadRunsAllTasksWhileItMakesProgress() {
        workforce.execute(() -> {
            workforce.execute(() -> ran.add("second"));
            workforce.execute(() -> ran.add("third"));
            ran.add("first");
        });
        assertThat(threads).hasSize(1);

        threads.remove().run();

        assertThat(ran).containsExactly("first", "second", "third");
        assertThat(threads).isEmpty();
    }

    @Test
    void helperThreadStartsIfNoTaskWasTakenBetweenTwoChecks() {
        workforce.execute(() -> {
            workforce.execute(() -> ran.add("by the helper"));
            due.remove().run(); // this task was taken since the last look
            assertThat(threads).isEmpty();
            due.remove().run();
            threads.remove().run();
            ran.add("held up until now");
        });

        threads.remove().run();

        assertThat(ran).containsExactly("by the helper", "held up until now");
    }
}
