package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;

/**
 * Watches for the moment in which Spring decides to commit after a checked exception, without having been told to.
 * It wraps the attributes that each transaction interceptor or aspect uses. Thread-safe.
 */
public final class CheckedExceptions extends BeanWatcher implements PriorityOrdered {
    private final ObjectProvider<TransactionalMethods> methods;
    private final ObjectProvider<PartialCommits> parts;

    public CheckedExceptions(
            ObjectProvider<TransactionalMethods> methods,
            ObjectProvider<PartialCommits> parts,
            ConfigurableListableBeanFactory beans) {
        super(RiskKind.COMMIT_AFTER_EXCEPTION, beans);
        this.parts = parts;
        this.methods = methods;
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof TransactionAspectSupport;
    }

    /** AspectJ's aspect outlives its context, so it may have the wrapper of an earlier one. */
    @Override
    protected boolean watchInPlace(Object bean, String name) {
        TransactionAspectSupport interceptor = (TransactionAspectSupport) bean;
        TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
        if (source != null) {
            interceptor.setTransactionAttributeSource(
                    new WatchedSource(source instanceof WatchedSource earlier ? earlier.source : source));
        }
        return true;
    }

    private final class WatchedSource implements TransactionAttributeSource {
        private final TransactionAttributeSource source;

        WatchedSource(TransactionAttributeSource source) {
            this.source = source;
        }

        @Override
        public boolean isCandidateClass(Class<?> type) {
            return source.isCandidateClass(type);
        }

        @Override
        public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> type) {
            TransactionAttribute attribute = source.getTransactionAttribute(method, type);
            return attribute == null ? null : new WatchedAttribute(attribute, method, type);
        }
    }

    @SuppressWarnings("serial") // It lives for one call.
    private final class WatchedAttribute extends DelegatingTransactionAttribute {
        private final TransactionAttribute declared;
        private final Method method;
        private final @Nullable Class<?> type;

        WatchedAttribute(TransactionAttribute declared, Method method, @Nullable Class<?> type) {
            super(declared);
            this.declared = declared;
            this.method = method;
            this.type = type;
        }

        @Override
        public boolean rollbackOn(Throwable thrown) {
            if (declared.rollbackOn(thrown)) {
                return true;
            }
            parts.ifUnique(commits -> commits.onCommitDespite(thrown));
            TransactionalMethods watching =
                    isChosenByDefault(thrown) && endsTransaction() ? methods.getIfUnique() : null;
            return watching != null
                    && watching.refusesCommitAfter(thrown, ClassUtils.getQualifiedMethodName(method, type));
        }

        private boolean isChosenByDefault(Throwable thrown) {
            return !(thrown instanceof RuntimeException || thrown instanceof Error)
                    && !(declared instanceof RuleBasedTransactionAttribute rules
                            && rules.getRollbackRules().stream()
                                    .anyMatch(rule ->
                                            rule instanceof NoRollbackRuleAttribute && rule.getDepth(thrown) >= 0));
        }

        /** An inner method commits nothing: its caller catches the exception, or passes it on. */
        private static boolean endsTransaction() {
            try {
                return TransactionAspectSupport.currentTransactionStatus().isNewTransaction();
            } catch (NoTransactionException reactive) {
                return false;
            }
        }
    }
}
