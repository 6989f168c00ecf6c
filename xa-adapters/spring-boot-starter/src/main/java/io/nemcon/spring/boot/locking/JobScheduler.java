package io.nemcon.spring.boot.locking;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.lock.ScheduledOnce;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.transaction.SpringTransactionManager;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Finds the methods with {@link ScheduledOnce}, and runs each on a thread of its own while the application is running.
 * Spring's task scheduler is not used: it follows this machine's clock, and has one thread by default. Thread-safe.
 */
final class JobScheduler implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {

    private static final Logger LOG = LoggerFactory.getLogger(JobScheduler.class);

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final Map<String, JobMethod> jobs = new LinkedHashMap<>();
    private final List<JobThread> threads = new ArrayList<>();
    private boolean running;

    JobScheduler(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public synchronized void afterSingletonsInstantiated() {
        for (String bean : beans.getBeanNamesForType(Object.class)) {
            if (!ScopedProxyUtils.isScopedTarget(bean)) {
                annotatedMethods(bean).forEach((method, job) -> add(bean, method, job));
            }
        }
    }

    private Map<Method, ScheduledOnce> annotatedMethods(String bean) {
        try {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type == null || !AnnotationUtils.isCandidateClass(type, ScheduledOnce.class)) {
                return Map.of();
            }
            return MethodIntrospector.selectMethods(
                    type, (Method method) -> AnnotatedElementUtils.findMergedAnnotation(method, ScheduledOnce.class));
        } catch (BeansException | IllegalStateException | LinkageError unusable) { // a lazy bean that lacks a library
            LOG.debug("The bean '{}' can't be searched for @ScheduledOnce", bean, unusable);
            return Map.of();
        }
    }

    private void add(String bean, Method method, ScheduledOnce annotation) {
        if (environment.resolvePlaceholders(annotation.cron()).equals(Scheduled.CRON_DISABLED)) {
            return;
        }
        JobMethod job = JobMethod.parse(beans.getBean(bean), method, annotation, environment::resolvePlaceholders);
        GroupRequirement.check(environment, "The job " + job.name());
        JobMethod sameName = jobs.putIfAbsent(job.name().toLowerCase(Locale.ROOT), job); // the table may ignore case
        if (sameName != null) {
            throw new UnsafeBeanException(
                    "Two methods with @ScheduledOnce have the name " + job.name() + ", so only one would run for each"
                            + " due time: " + sameName.method() + " and " + job.method() + ".",
                    "Give each job its own name, and only one bean.");
        }
    }

    /** Creates the tables now, after the application's migrations. No job starts unless all can. */
    @Override
    public synchronized void start() {
        List<JobThread> prepared =
                jobs.values().stream().map(this::prepare).map(JobThread::new).toList();
        threads.removeIf(thread -> thread.stop().isDone());
        threads.addAll(prepared);
        prepared.forEach(JobThread::start);
        running = true;
    }

    private JobTransaction prepare(JobMethod job) {
        try {
            DataSource source = job.dataSource().isEmpty()
                    ? beans.getBean(DataSource.class)
                    : beans.getBean(job.dataSource(), DataSource.class);
            JobTransaction transaction = new JobTransaction(
                    job,
                    ScheduleTable.open(source),
                    SpringTransactionManager.surrounding(beans.getBean(PlatformTransactionManager.class)),
                    beans.getBean(Nemcon.class).userTransaction());
            transaction.check();
            return transaction;
        } catch (SQLException | BeansException failed) {
            UnsafeBeanException refusal = new UnsafeBeanException(
                    "The job " + job.name() + " can't record its due times: " + failed.getMessage() + ".",
                    "Correct that, or name another DataSource bean in the dataSource of its @ScheduledOnce.");
            refusal.addSuppressed(failed);
            throw refusal;
        }
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    /** Spring waits for the callback until {@code spring.lifecycle.timeout-per-shutdown-phase} has passed. */
    @Override
    public synchronized void stop(Runnable callback) {
        running = false;
        CompletableFuture.allOf(threads.stream().map(JobThread::stop).toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, never) -> callback.run());
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    @Override
    public synchronized void destroy() {
        threads.forEach(JobThread::abandon);
    }
}
