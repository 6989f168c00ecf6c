package io.nemcon.spring.boot.services;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ReflectionUtils;

/**
 * Lets Spring's executors check the writes and calls of tasks that a transaction hands to them. It puts a task
 * decorator around the application's own, so that each bean keeps its class and identity. Thread-safe.
 */
final class ReportingExecutors implements BeanPostProcessor, SmartInitializingSingleton {

    /** Other queues, such as those with priorities, may depend on the class of a task. */
    private static final Set<Class<?>> PLAIN_QUEUES =
            Set.of(LinkedBlockingQueue.class, ArrayBlockingQueue.class, SynchronousQueue.class);

    private final DeferredChecks checks;
    private volatile boolean lacksAccess;

    ReportingExecutors(DeferredChecks checks) {
        this.checks = checks;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (AopUtils.isAopProxy(bean)) {
            return bean;
        }
        if (bean instanceof ThreadPoolTaskExecutor pool) {
            Field field = decoratorField(ThreadPoolTaskExecutor.class);
            if (field != null) {
                pool.setTaskDecorator(decorator(
                        name,
                        (TaskDecorator) ReflectionUtils.getField(field, pool),
                        () -> PLAIN_QUEUES.contains(
                                pool.getThreadPoolExecutor().getQueue().getClass())));
            }
        } else if (bean instanceof SimpleAsyncTaskExecutor simple) {
            Field field = decoratorField(SimpleAsyncTaskExecutor.class);
            if (field != null) {
                simple.setTaskDecorator(
                        decorator(name, (TaskDecorator) ReflectionUtils.getField(field, simple), () -> true));
            }
        }
        return bean;
    }

    /** An application's handler of rejected tasks may depend on their class, so it gets them as they were. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (isInitializedPool(bean)) {
            ThreadPoolExecutor pool = ((ThreadPoolTaskExecutor) bean).getThreadPoolExecutor();
            RejectedExecutionHandler handler = pool.getRejectedExecutionHandler();
            if (handler.getClass().getEnclosingClass() != ThreadPoolExecutor.class) {
                pool.setRejectedExecutionHandler((task, full) ->
                        handler.rejectedExecution(task instanceof Watched watched ? watched.task() : task, full));
            }
        }
        return bean;
    }

    /** Reads the field, because a mock or a proxy has no pool, and must not be called. */
    private static boolean isInitializedPool(Object bean) {
        Field field = bean instanceof ThreadPoolTaskExecutor
                ? accessibleField(ThreadPoolTaskExecutor.class, "threadPoolExecutor")
                : null;
        return field != null && ReflectionUtils.getField(field, bean) != null;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (lacksAccess) {
            checks.notChecked(
                    RiskKind.WORK_ON_OTHER_THREAD,
                    "",
                    "The task decorators of Spring's executors could not be read, so only @Async methods are checked");
        }
    }

    /** Spring has no getter for the decorator. */
    private @Nullable Field decoratorField(Class<?> executor) {
        Field field = accessibleField(executor, "taskDecorator");
        if (field == null) {
            lacksAccess = true;
        }
        return field;
    }

    /** Returns null in a native image that does not have the field. */
    private static @Nullable Field accessibleField(Class<?> type, String name) {
        Field field = ReflectionUtils.findField(type, name);
        return field != null && field.trySetAccessible() ? field : null;
    }

    private TaskDecorator decorator(String name, @Nullable TaskDecorator own, BooleanSupplier takesAnyTask) {
        String subject = name.replaceAll("[,\\s]+", "-");
        return task -> {
            Runnable decorated = own == null ? task : own.decorate(task);
            // A listener container starts its further consumers while it receives a message in a transaction.
            IndependentWork work = task instanceof SchedulingAwareRunnable ? null : checks.inTransaction();
            if (work == null) {
                return decorated;
            }
            if (!takesAnyTask.getAsBoolean()) {
                checks.notChecked(
                        RiskKind.WORK_ON_OTHER_THREAD,
                        subject,
                        "A transaction hands a task to this executor, whose custom queue may depend on the task's class");
                return decorated;
            }
            return new Watched(decorated, work.watching(subject, decorated));
        };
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
