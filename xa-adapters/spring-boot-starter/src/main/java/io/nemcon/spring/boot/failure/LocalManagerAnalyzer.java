package io.nemcon.spring.boot.failure;

import io.nemcon.spring.boot.resource.ClosedLast;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Explains at startup that Nemcon has replaced the local transaction manager which a bean asks for by its class. Comes
 * before Spring Boot's own analyzer, which proposes to declare one, and so to give up atomicity.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class LocalManagerAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

    private final BeanFactory beans;

    LocalManagerAnalyzer(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException missing) {
        Class<?> type = missing.getBeanType();
        if (type == null
                || !ResourceTransactionManager.class.isAssignableFrom(type)
                || !beans.containsBean(ClosedLast.BEAN)) {
            return null;
        }
        return new FailureAnalysis(
                "A bean asks for a " + type.getSimpleName()
                        + ", but Nemcon's transaction manager has replaced that bean. "
                        + rootFailure.getMessage(),
                "Change the type of that parameter or field to PlatformTransactionManager.",
                missing);
    }
}
