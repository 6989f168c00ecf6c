package io.nemcon.spring.boot.jms;

import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_AUTO;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONNECTION;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONSUMER;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_SESSION;

import io.nemcon.jms.NemconConnectionFactory;
import io.nemcon.jms.TransactionalConnectionFactory;
import io.nemcon.spring.support.EarlyPostProcessor;
import io.nemcon.spring.transaction.JoiningManagers;
import io.nemcon.spring.transaction.SpringTransactionManager;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Topic;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps the broker's behaviour for listeners although there is a JTA transaction manager. Spring Boot gives that manager
 * to every listener container. The container then creates a consumer for each message and closes it before the commit.
 * That loses a topic's messages in between, the order, message groups, exclusive consumers and redelivery delays. It
 * also ignores its client id, and no longer uses a transacted session.
 *
 * <p>So such a container is made to keep its consumer. If the broker takes part in transactions, the consumer is
 * enlisted in each of them. With any other broker it receives in local transactions, as it does without Nemcon.
 */
final class ListenerContainers implements EarlyPostProcessor, SmartLifecycle {

    private static final String BOOTS_CONFIGURER = "DefaultJmsListenerContainerFactoryConfigurer";
    private static final String TRANSACTED = "spring.jms.listener.session.transacted";

    /** The setters that a container and a factory of containers both have. */
    private record Setters(
            Consumer<ConnectionFactory> connections,
            IntConsumer cacheLevel,
            Consumer<@Nullable PlatformTransactionManager> transactions,
            Consumer<Boolean> transacted) {}

    private final ListableBeanFactory beans;
    private final Environment environment;

    /** The names of the container beans being initialized whose low cache level is the application's own choice. */
    private final Set<String> uncachedBeans = ConcurrentHashMap.newKeySet();

    private volatile boolean running;

    ListenerContainers(ListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /** Looks at the cache level now, because the initialization replaces the default with CACHE_NONE. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof DefaultMessageListenerContainer container && isUncached(container)) {
            uncachedBeans.add(name);
        }
        return bean;
    }

    private static boolean isUncached(DefaultMessageListenerContainer container) {
        return !container.isActive() && container.getCacheLevel() < CACHE_SESSION;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DefaultMessageListenerContainer container) {
            adapt(container, uncachedBeans.remove(name));
        } else if (bean instanceof DefaultJmsListenerContainerFactory factory) {
            DefaultMessageListenerContainer example = exampleOf(factory);
            adapt(
                    example,
                    isUncached(example),
                    new Setters(
                            factory::setConnectionFactory,
                            factory::setCacheLevel,
                            factory::setTransactionManager,
                            factory::setSessionTransacted));
        } else if (bean.getClass().getSimpleName().equals(BOOTS_CONFIGURER)) {
            surroundListeners(PropertyAccessorFactory.forDirectFieldAccess(bean));
        }
        return bean;
    }

    /**
     * A listener that gets its manager from Spring Boot has no transaction without Nemcon. One whose container the
     * application has given a manager is an outermost method itself.
     */
    private static void surroundListeners(PropertyAccessor configurer) {
        if (configurer.getPropertyValue("transactionManager") instanceof SpringTransactionManager manager) {
            configurer.setPropertyValue("transactionManager", manager.surrounding());
        }
    }

    /** Returns a container that is never started, because a factory does not show its settings. */
    private static DefaultMessageListenerContainer exampleOf(DefaultJmsListenerContainerFactory factory) {
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setId("nemcon-example");
        endpoint.setDestination("nemcon-example");
        endpoint.setMessageListener(message -> {});
        return factory.createListenerContainer(endpoint);
    }

    /** Adapts the containers of factories that are no beans, before they start. */
    @Override
    public void start() {
        for (JmsListenerEndpointRegistry registry :
                beans.getBeansOfType(JmsListenerEndpointRegistry.class).values()) {
            for (MessageListenerContainer container : registry.getListenerContainers()) {
                if (container instanceof DefaultMessageListenerContainer polling && !polling.isRunning()) {
                    adapt(polling, false);
                }
            }
        }
        running = true;
    }

    private void adapt(DefaultMessageListenerContainer container, boolean uncached) {
        adapt(
                container,
                uncached,
                new Setters(
                        container::setConnectionFactory,
                        container::setCacheLevel,
                        container::setTransactionManager,
                        container::setSessionTransacted));
    }

    /** @param uncached whether the application itself has asked for a consumer for each message */
    private void adapt(DefaultMessageListenerContainer container, boolean uncached, Setters set) {
        PlatformTransactionManager manager = transactionManagerOf(container);
        ConnectionFactory connections = container.getConnectionFactory();
        boolean topic = container.isPubSubDomain() || container.getDestination() instanceof Topic;
        if (connections instanceof TransactionalConnectionFactory enlisting) {
            boolean needsConsumer = topic || container.getClientId() != null || mayResolveTopics(container);
            if (manager != null && beginsJta(manager) && (needsConsumer || !uncached)) {
                set.connections().accept(enlisting.forListeners());
                set.cacheLevel().accept(CACHE_CONSUMER);
                set.transactions().accept(new ListenerTransactions(manager));
            }
        } else if (manager instanceof JtaTransactionManager jta && connections != null) {
            adaptWithoutXa(container, topic, uncached, set, jta, connections);
        }
    }

    /** A chain of managers does not count, because one of its links may manage the container's session itself. */
    private static boolean beginsJta(PlatformTransactionManager manager) {
        return manager instanceof JtaTransactionManager
                || (manager instanceof ResourceTransactionManager && JoiningManagers.hasJoined(manager));
    }

    private void adaptWithoutXa(
            DefaultMessageListenerContainer container,
            boolean topic,
            boolean uncached,
            Setters set,
            JtaTransactionManager jta,
            ConnectionFactory connections) {
        boolean keepsSession = container.getCacheLevel() >= CACHE_SESSION && container.getCacheLevel() != CACHE_AUTO;
        if (!environment.containsProperty(TRANSACTED)) {
            set.transacted().accept(true); // Spring commits it after the JTA transaction; an XA session ignores it
        }
        boolean ignoresId = container.getClientId() != null && container.getCacheLevel() != CACHE_CONNECTION;
        boolean mayBeTopic = topic || (mayResolveTopics(container) && !hasEnlistedBroker());
        if (keepsSession || (mayBeTopic && (ignoresId || !container.isSubscriptionDurable()))) {
            set.transactions().accept(null);
            set.cacheLevel().accept(CACHE_CONSUMER);
            return;
        }
        set.transactions().accept(new ListenerTransactions(jta));
        if (!uncached && !hasEnlistedBroker()) {
            set.connections().accept(LateAcknowledgements.around(connections));
            set.cacheLevel().accept(CACHE_CONSUMER);
        }
    }

    /** If not, the factory of a container can't be a wrapper around one whose messages take part in transactions. */
    private boolean hasEnlistedBroker() {
        return beans.getBean(Brokers.class).hasAny()
                || beans.getBeanNamesForType(NemconConnectionFactory.class, true, false).length > 0;
    }

    /** A resolver of the application's own, or one for JNDI, may return a topic whatever the container says. */
    private static boolean mayResolveTopics(DefaultMessageListenerContainer container) {
        Object standard = new DefaultMessageListenerContainer().getDestinationResolver();
        return !container.getDestinationResolver().getClass().equals(standard.getClass());
    }

    /** Calls the getter that Spring has for subclasses. */
    private static @Nullable PlatformTransactionManager transactionManagerOf(
            DefaultMessageListenerContainer container) {
        Method getter = Objects.requireNonNull(
                ReflectionUtils.findMethod(DefaultMessageListenerContainer.class, "getTransactionManager"),
                "this version of Spring does not expose the transaction manager of a listener container");
        ReflectionUtils.makeAccessible(getter);
        return (PlatformTransactionManager) ReflectionUtils.invokeMethod(getter, container);
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
