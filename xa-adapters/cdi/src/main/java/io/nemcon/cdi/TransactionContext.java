package io.nemcon.cdi;

import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.annotation.Annotation;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The scope {@link TransactionScoped}, whose instances are resources of their transaction. Thread-safe. */
record TransactionContext(Supplier<TransactionSynchronizationRegistry> registry) implements Context {

    @Override
    public Class<? extends Annotation> getScope() {
        return TransactionScoped.class;
    }

    @Override
    public boolean isActive() {
        return switch (registry.get().getTransactionStatus()) {
            case Status.STATUS_NO_TRANSACTION, Status.STATUS_COMMITTED, Status.STATUS_ROLLEDBACK -> false;
            default -> true;
        };
    }

    @Override
    @SuppressWarnings("unchecked") // Each bean is the key of its own instance.
    public <T> @Nullable T get(Contextual<T> bean) {
        if (!isActive()) {
            throw new ContextNotActiveException(bean + " needs a transaction");
        }
        return (T) registry.get().getResource(bean);
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> creation) {
        T known = get(bean);
        if (known != null) {
            return known;
        }
        T instance = bean.create(creation);
        registry.get().putResource(bean, instance);
        registry.get().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                bean.destroy(instance, creation);
            }
        });
        return instance;
    }
}
