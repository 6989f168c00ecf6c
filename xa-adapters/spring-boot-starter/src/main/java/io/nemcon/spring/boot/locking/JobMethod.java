package io.nemcon.spring.boot.locking;

import io.nemcon.spring.boot.lock.ScheduledOnce;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringValueResolver;

/**
 * A bean's method with {@link ScheduledOnce}, and its checked settings. Immutable.
 *
 * @param dataSource the name of a bean; empty for the primary data source
 */
record JobMethod(
        String name,
        DueTimes dueTimes,
        String dataSource,
        TransactionDefinition transaction,
        Object bean,
        Method method) {

    private static final int NAME_LENGTH_MAX = 100;
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1," + NAME_LENGTH_MAX + "}");

    /** The propagations with which the method would leave the job's transaction, or refuse it. */
    private static final Set<Integer> LEAVING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED,
            TransactionDefinition.PROPAGATION_NEVER);

    /**
     * Reads the annotations.
     *
     * @param bean the bean, with its proxies
     * @throws UnsafeBeanException if a setting is invalid, or if the method's work might not commit with the job
     */
    static JobMethod parse(Object bean, Method method, ScheduledOnce job, StringValueResolver placeholders) {
        UnaryOperator<String> resolved = text -> String.valueOf(placeholders.resolveStringValue(text));
        try {
            String name = resolved.apply(job.name());
            require(
                    NAME.matcher(name).matches(),
                    "the name '" + name + "' must have 1 to " + NAME_LENGTH_MAX
                            + " ASCII letters, digits, dots, hyphens or underscores");
            requireCallable(bean, method);
            DueTimes dueTimes = new DueTimes(
                    CronExpression.parse(resolved.apply(job.cron())),
                    ZoneId.of(resolved.apply(job.zone())),
                    job.catchUp());
            Method callable = AopUtils.selectInvocableMethod(method, bean.getClass());
            ReflectionUtils.makeAccessible(callable);
            return new JobMethod(
                    name,
                    dueTimes,
                    resolved.apply(job.dataSource()),
                    transaction(bean, method, placeholders),
                    bean,
                    callable);
        } catch (IllegalArgumentException | IllegalStateException | DateTimeException invalid) {
            throw new UnsafeBeanException(
                    "@ScheduledOnce on " + method.getDeclaringClass().getName() + "." + method.getName()
                            + " is invalid: " + invalid.getMessage() + ".",
                    "Correct the method or its annotations.");
        }
    }

    private static void requireCallable(Object bean, Method method) {
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        require(
                parameters.isEmpty() || parameters.equals(List.of(Instant.class)),
                "the method must have no parameter, or one Instant");
        require(method.getReturnType() == void.class, "the method must return void");
        require(
                !AopUtils.isCglibProxy(bean) || !Modifier.isFinal(method.getModifiers()),
                "the method must not be final, because its bean has a proxy");
        require(
                !AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        && !AnnotatedElementUtils.hasAnnotation(AopUtils.getTargetClass(bean), Async.class),
                "with @Async the method would run outside the job's transaction");
        require(
                AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class)
                        .isEmpty(),
                "with @Scheduled the method would also run on every instance");
    }

    /** Takes over the settings of {@code @Transactional}, which Spring ignores once a transaction has begun. */
    private static TransactionDefinition transaction(Object bean, Method method, StringValueResolver placeholders) {
        AnnotationTransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);
        annotations.setEmbeddedValueResolver(placeholders);
        TransactionDefinition declared = annotations.getTransactionAttribute(method, AopUtils.getTargetClass(bean));
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
        if (declared != null) {
            require(
                    !LEAVING.contains(declared.getPropagationBehavior()),
                    "the propagation of its @Transactional must let it take part in the job's transaction");
            require(!declared.isReadOnly(), "its transaction must not be read-only, because it records the due time");
            definition.setTimeout(declared.getTimeout());
            definition.setIsolationLevel(declared.getIsolationLevel());
        }
        return definition;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Calls the method. Checked exceptions are wrapped. */
    void call(Instant due) {
        if (method.getParameterCount() == 0) {
            ReflectionUtils.invokeMethod(method, bean);
        } else {
            ReflectionUtils.invokeMethod(method, bean, due);
        }
    }
}
