package io.nemcon.spring.boot.services;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.spring.boot.risk.BeanWatcher;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ReflectionUtils;

/**
 * Lets Spring's executors check the writes and calls of tasks that a transaction hands to them. It puts a task
 * decorator around the application's own, so that each bean keeps its class and identity. Thread-safe.
 */
final class ReportingExecutors extends BeanWatcher implements Ordered {

    /** Other queues, such as those with priorities, may depend on the class of a task. */
    private static final Set<Class<?>> PLAIN_QUEUES =
            Set.of(LinkedBlockingQueue.class, ArrayBlockingQueue.class, SynchronousQueue.class);

    private final DeferredChecks checks;

    ReportingExecutors(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        super(RiskKind.WORK_ON_OTHER_THREAD, beans);
        this.checks = checks;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean concerns(Object bean) {
        Object executor = behindProxies(bean);
        return executor instanceof ThreadPoolTaskExecutor || executor instanceof SimpleAsyncTaskExecutor;
    }

    private static Object behindProxies(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : behindProxies(target);
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        Object executor = behindProxies(bean);
        if (AopUtils.isAopProxy(executor)) {
            return true; // Its targets change, and each is post-processed by itself.
        }
        // Spring has no getter for the decorator.
        Field field = accessibleField(
                executor instanceof ThreadPoolTaskExecutor
                        ? ThreadPoolTaskExecutor.class
                        : SimpleAsyncTaskExecutor.class,
                "taskDecorator");
        if (field == null) {
            notChecked(
                    name,
                    "The task decorator of this executor could not be read, so only its @Async methods are checked."
                            + " Open its field taskDecorator to reflection");
            return true;
        }
        TaskDecorator own = (TaskDecorator) ReflectionUtils.getField(field, executor);
        if (own instanceof Decorator) {
            return true;
        }
        if (executor instanceof ThreadPoolTaskExecutor pool) {
            pool.setTaskDecorator(new Decorator(
                    name,
                    own,
                    () -> PLAIN_QUEUES.contains(
                            pool.getThreadPoolExecutor().getQueue().getClass())));
            unwrapRejectedTasks(pool);
        } else {
            ((SimpleAsyncTaskExecutor) executor).setTaskDecorator(new Decorator(name, own, () -> true));
        }
        return true;
    }

    /** Another bean may have set a decorator of its own. */
    @Override
    protected void watchAgain(Object bean, String name) {
        watchInPlace(bean, name);
    }

    /** An application's handler of rejected tasks may depend on their class, so it gets them as they were. */
    private static void unwrapRejectedTasks(ThreadPoolTaskExecutor executor) {
        if (isInitializedPool(executor)) {
            ThreadPoolExecutor pool = executor.getThreadPoolExecutor();
            RejectedExecutionHandler handler = pool.getRejectedExecutionHandler();
            if (handler.getClass().getEnclosingClass() != ThreadPoolExecutor.class) {
                pool.setRejectedExecutionHandler((task, full) ->
                        handler.rejectedExecution(task instanceof Watched watched ? watched.task() : task, full));
            }
        }
    }

    /** Reads the field, because a mock has no pool, and must not be called. */
    private static boolean isInitializedPool(ThreadPoolTaskExecutor executor) {
        Field field = accessibleField(ThreadPoolTaskExecutor.class, "threadPoolExecutor");
        return field != null && ReflectionUtils.getField(field, executor) != null;
    }

    /** Returns null in a native image that does not have the field. */
    private static @Nullable Field accessibleField(Class<?> type, String name) {
        Field field = ReflectionUtils.findField(type, name);
        return field != null && field.trySetAccessible() ? field : null;
    }

    private final class Decorator implements TaskDecorator {
        private final String subject;
        private final @Nullable TaskDecorator own;
        private final BooleanSupplier takesAnyTask;

        Decorator(String bean, @Nullable TaskDecorator own, BooleanSupplier takesAnyTask) {
            this.subject = subjectOf(bean);
            this.own = own;
            this.takesAnyTask = takesAnyTask;
        }

        @Override
        public Runnable decorate(Runnable task) {
            Runnable decorated = own == null ? task : own.decorate(task);
            // A listener container starts its further consumers while it receives a message in a transaction.
            IndependentWork work = task instanceof SchedulingAwareRunnable ? null : checks.inTransaction();
            if (work == null) {
                return decorated;
            }
            if (!takesAnyTask.getAsBoolean()) {
                notChecked(
                        subject,
                        "A transaction hands a task to this executor, whose custom queue may depend on the task's"
                                + " class. Hand the task over after the commit, or use a queue of the JDK without priorities");
                return decorated;
            }
            return new Watched(decorated, work.watching(subject, decorated));
        }
    }

    private record Watched(Runnable task, Runnable checked) implements Runnable {

        @Override
        public void run() {
            checked.run();
        }

        @Override
        public String toString() {
            return task.toString();
        }
    }
}
