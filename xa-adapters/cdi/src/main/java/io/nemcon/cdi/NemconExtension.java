package io.nemcon.cdi;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.setup.NemconSettings;
import io.nemcon.xa.setup.NemconSetup;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.configurator.BeanConfigurator;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@code @Transactional}, {@code @TransactionScoped} and transactional observers, and beans for the client, the
 * interfaces of JTA, and each data source of {@code nemcon.properties}. The container finds this class.
 */
public class NemconExtension implements Extension {

    private final NemconSettings settings = NemconSettings.load();
    private @Nullable NemconSetup setup;

    void addInterceptors(@Observes BeforeBeanDiscovery discovery) {
        for (Class<?> interceptor : TransactionalInterceptor.class.getDeclaredClasses()) {
            discovery.addAnnotatedType(interceptor, interceptor.getName());
        }
    }

    /** Without a transaction manager of its own, the container would call such an observer at once. */
    <T> void deferObservers(@Observes ProcessObserverMethod<T, ?> found) {
        ObserverMethod<T> observer = found.getObserverMethod();
        if (observer.getTransactionPhase() != TransactionPhase.IN_PROGRESS) {
            found.configureObserverMethod()
                    .transactionPhase(TransactionPhase.IN_PROGRESS)
                    .notifyWith(
                            event -> new DeferredObserver<>(observer, event, client().transactionManager()).register());
        }
    }

    void addBeans(@Observes AfterBeanDiscovery discovery, BeanManager beans) {
        if (!beans.getBeans(UserTransaction.class).isEmpty()
                || !beans.getBeans(TransactionManager.class).isEmpty()) {
            discovery.addDefinitionError(new DefinitionException("The container or the application already provides"
                    + " transactions. In an application server, remove nemcon-cdi and call Nemcon.takePartIn. Elsewhere,"
                    + " remove the other producers of UserTransaction and TransactionManager"));
            return;
        }
        discovery.addContext(new TransactionContext(() -> client().synchronizationRegistry()));
        add(discovery, Nemcon.class, this::client);
        add(discovery, LockingTransaction.class, () -> client().userTransaction());
        add(discovery, TransactionManager.class, () -> client().transactionManager());
        add(discovery, TransactionSynchronizationRegistry.class, () -> client().synchronizationRegistry());
        for (String name : settings.dataSourceNames()) {
            add(discovery, NemconDataSource.class, () -> setup().dataSource(name))
                    .addQualifier(NamedLiteral.of(name))
                    .name(name);
        }
    }

    private static <T> BeanConfigurator<T> add(AfterBeanDiscovery discovery, Class<T> type, Supplier<T> instance) {
        return discovery
                .<T>addBean()
                .addTransitiveTypeClosure(type)
                .scope(Singleton.class)
                .createWith(_ -> instance.get());
    }

    /** The recovery of a database begins when its data source is built, so that must not wait for its first use. */
    void open(@Observes AfterDeploymentValidation validation) {
        setup();
    }

    synchronized void close(@Observes BeforeShutdown shutdown) {
        if (setup != null) {
            setup.close();
        }
    }

    private Nemcon client() {
        return setup().client();
    }

    private synchronized NemconSetup setup() {
        if (setup == null) {
            setup = NemconSetup.open(settings);
        }
        return setup;
    }
}
