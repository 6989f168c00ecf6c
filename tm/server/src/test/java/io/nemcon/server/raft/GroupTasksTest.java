package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class GroupTasksTest {

    private static Future<?> run(String group, Runnable task) {
        return ThreadPoolsFactory.runInThread(group, task);
    }

    @Test
    void tasksOfAPreparedGroupRunHere() {
        GroupTasks.prepare("prepared");
        GroupTasks.prepare("prepared");
        Set<String> threads = ConcurrentHashMap.newKeySet();

        run("prepared", () -> threads.add(Thread.currentThread().getName()));

        await().atMost(TIMEOUT).until(() -> !threads.isEmpty());
        assertThat(threads).allMatch(name -> name.startsWith("nemcon-raft-work"));
    }

    /** A snapshot is fetched in such a task, and what it waits for may be another one. */
    @Test
    void aTaskMayWaitForOneBehindIt() throws Exception {
        GroupTasks.prepare("waiting");
        CountDownLatch behind = new CountDownLatch(1);

        Future<?> first = run("waiting", () -> {
            try {
                behind.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        run("waiting", behind::countDown);

        await().atMost(TIMEOUT).until(first::isDone);
        first.get();
    }
}
