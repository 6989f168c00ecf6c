package io.nemcon.server.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.util.ExecutorServiceHelper;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.nemcon.server.raft.rpc.DaemonThreads;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Timers on a pool of threads. JRaft's own keep statistics of each task, which cost an idle node more than the tasks.
 */
final class PlainTimers implements Scheduler, Timer {

    private static final Logger LOG = LoggerFactory.getLogger(PlainTimers.class);

    private final ScheduledThreadPoolExecutor threads;

    PlainTimers(int threads, String name) {
        this.threads = new ScheduledThreadPoolExecutor(threads, DaemonThreads.named(name));
        this.threads.setRemoveOnCancelPolicy(true);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return threads.schedule(task, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
        return threads.scheduleAtFixedRate(task, first, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
        return threads.scheduleWithFixedDelay(task, first, delay, unit);
    }

    @Override
    public void shutdown() {
        threads.shutdownNow();
    }

    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
        Planned planned = new Planned(task);
        planned.future = threads.schedule(planned, delay, unit);
        return planned;
    }

    @Override
    public Set<Timeout> stop() {
        ExecutorServiceHelper.shutdownAndAwaitTermination(threads);
        return Set.of();
    }

    private final class Planned implements Timeout, Runnable {

        private final TimerTask task;
        private volatile @Nullable ScheduledFuture<?> future;

        private Planned(TimerTask task) {
            this.task = task;
        }

        @Override
        public void run() {
            try {
                task.run(this);
            } catch (Exception e) {
                LOG.error("a task of one of JRaft's timers failed", e); // nobody reads the future
            }
        }

        @Override
        public Timer timer() {
            return PlainTimers.this;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            ScheduledFuture<?> planned = future;
            return planned != null && planned.isDone() && !planned.isCancelled();
        }

        @Override
        public boolean isCancelled() {
            ScheduledFuture<?> planned = future;
            return planned != null && planned.isCancelled();
        }

        @Override
        public boolean cancel() {
            ScheduledFuture<?> planned = future;
            return planned != null && planned.cancel(false);
        }
    }
}
