package io.nemcon.spring.jpa;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.util.ClassUtils;

/**
 * Finds a {@link JpaDialect} that begins transactions in its own way. Only Spring's local manager calls that method, and
 * nobody else can, because it begins a resource-local transaction.
 */
public final class CustomDialects {

    private CustomDialects() {}

    /** Describes the code of the application that would not run in a JTA transaction, if there is any. */
    public static Optional<String> skippedCode(@Nullable JpaDialect dialect) {
        return Optional.ofNullable(dialect)
                .map(given -> ClassUtils.getMethod(
                                AopProxyUtils.ultimateTargetClass(given),
                                "beginTransaction",
                                EntityManager.class,
                                TransactionDefinition.class)
                        .getDeclaringClass()
                        .getName())
                .filter(type -> !type.startsWith("org.springframework.orm."))
                .map(type -> "its JpaDialect, " + type + ", overrides beginTransaction, which is not called in a JTA"
                        + " transaction");
    }
}
