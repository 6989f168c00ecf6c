package io.nemcon.spring.boot.failure;

import io.nemcon.xa.NemconDataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionOverrideException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Explains at startup what to do if a database and another bean, such as a repository, have the same name. Comes before
 * Spring Boot's own analyzer, which proposes to allow that.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class NameTakenAnalyzer implements FailureAnalyzer {

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NameTakenException taken) {
                return rename(taken);
            } else if (cause instanceof BeanDefinitionOverrideException override
                    && isDatabase(override.getExistingDefinition())) {
                return rename(new NameTakenException(override.getBeanName(), override.getBeanDefinition()));
            }
        }
        return null;
    }

    private static boolean isDatabase(BeanDefinition definition) {
        return NemconDataSource.class.getName().equals(definition.getBeanClassName());
    }

    private static FailureAnalysis rename(NameTakenException taken) {
        return new FailureAnalysis(
                String.valueOf(taken.getMessage()),
                "Rename either the database in its properties, or the other bean, for example with"
                        + " @Repository(\"orderRepository\").",
                taken);
    }
}
