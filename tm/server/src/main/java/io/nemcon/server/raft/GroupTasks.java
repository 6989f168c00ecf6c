package io.nemcon.server.raft;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.nemcon.node.host.Host;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs JRaft's tasks for a group. JRaft's own pool wakes a thread for each task. This one is a {@link
 * ThreadPoolExecutor} only because JRaft takes nothing else.
 */
final class GroupTasks extends ThreadPoolExecutor {

    private static final int THREADS_MAX = 100;
    private static final int WAITING_MAX = 100_000;

    private static final Set<String> GROUPS = ConcurrentHashMap.newKeySet();

    private final Host.Workforce workforce = Host.real().sharedWorkforce("nemcon-raft-work", THREADS_MAX, WAITING_MAX);

    private GroupTasks() {
        super(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()); // none of its threads is used
    }

    /**
     * Registers the pool with JRaft, once for each group in a process: JRaft keeps it for as long as the process lives.
     */
    static void prepare(String group) {
        if (GROUPS.add(group)) {
            ThreadPoolsFactory.registerThreadPool(group, new GroupTasks());
        }
    }

    @Override
    public void execute(Runnable task) {
        if (!workforce.execute(task)) {
            throw new RejectedExecutionException(WAITING_MAX + " tasks are waiting");
        }
    }
}
