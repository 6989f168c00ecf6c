package io.nemcon.spring.boot.jms;

import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_AUTO;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONNECTION;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_CONSUMER;
import static org.springframework.jms.listener.DefaultMessageListenerContainer.CACHE_SESSION;

import io.nemcon.jms.NemconConnectionFactory;
import io.nemcon.jms.internal.ForListeners;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Topic;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps listeners from losing messages because there is a JTA transaction manager. Spring Boot gives that manager to
 * every listener container. The container then creates a consumer for each message, so that a topic's messages in
 * between are lost, ignores its client id, and no longer uses a transacted session.
 *
 * <p>With a broker that takes part in transactions, such a container keeps its consumer and enlists it in each
 * transaction. With any other broker it gets the settings that it has without Nemcon.
 */
final class ListenerContainers implements BeanPostProcessor, Ordered, SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerContainers.class);

    private static final String TRANSACTED = "spring.jms.listener.session.transacted";

    /** The setters that a container and a factory of containers both have. */
    private record Setters(
            Consumer<ConnectionFactory> connections,
            IntConsumer cacheLevel,
            Consumer<@Nullable PlatformTransactionManager> transactions,
            Consumer<Boolean> transacted) {}

    private final ListableBeanFactory beans;
    private final Environment environment;
    private volatile boolean running;

    ListenerContainers(ListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DefaultMessageListenerContainer container) {
            adapt(name, container);
        } else if (bean instanceof DefaultJmsListenerContainerFactory factory) {
            adapt(
                    name,
                    exampleOf(factory),
                    new Setters(
                            factory::setConnectionFactory,
                            factory::setCacheLevel,
                            factory::setTransactionManager,
                            factory::setSessionTransacted));
        }
        return bean;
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
        running = true;
        for (JmsListenerEndpointRegistry registry :
                beans.getBeansOfType(JmsListenerEndpointRegistry.class).values()) {
            for (String id : registry.getListenerContainerIds()) {
                if (registry.getListenerContainer(id) instanceof DefaultMessageListenerContainer container
                        && !container.isRunning()) {
                    adapt(id, container);
                }
            }
        }
    }

    private void adapt(String name, DefaultMessageListenerContainer container) {
        adapt(
                name,
                container,
                new Setters(
                        container::setConnectionFactory,
                        container::setCacheLevel,
                        container::setTransactionManager,
                        container::setSessionTransacted));
    }

    private void adapt(String name, DefaultMessageListenerContainer container, Setters set) {
        if (!(transactionManagerOf(container) instanceof JtaTransactionManager jta)) {
            return;
        }
        boolean topic = container.isPubSubDomain() || container.getDestination() instanceof Topic;
        boolean keepsSession = container.getCacheLevel() >= CACHE_SESSION && container.getCacheLevel() != CACHE_AUTO;
        ConnectionFactory enlisting = forListeners(container.getConnectionFactory());
        if (enlisting != null) {
            if (topic || keepsSession || container.getClientId() != null || mayResolveTopics(container)) {
                set.connections().accept(enlisting);
                set.cacheLevel().accept(CACHE_CONSUMER);
                set.transactions().accept(new ListenerTransactions(jta));
            }
            return;
        }
        if (!environment.containsProperty(TRANSACTED)) {
            set.transacted().accept(true); // Spring commits it after the JTA transaction; an XA session ignores it
        }
        boolean ignoresId = container.getClientId() != null && container.getCacheLevel() != CACHE_CONNECTION;
        boolean mayBeTopic = topic || (mayResolveTopics(container) && !hasEnlistedBroker());
        if (keepsSession || (mayBeTopic && (ignoresId || !container.isSubscriptionDurable()))) {
            set.transactions().accept(null);
            set.cacheLevel().accept(CACHE_CONSUMER);
            LOG.warn(
                    "the listeners of {} receive in local transactions, as they do without Nemcon, so a message may be"
                            + " redelivered after its work has committed. To make both atomic, give them a bean that is"
                            + " an XAConnectionFactory, without a wrapper, instead of {}",
                    name,
                    container.getConnectionFactory());
        }
    }

    /** If not, the factory of a container can't be a wrapper around one whose messages take part in transactions. */
    private boolean hasEnlistedBroker() {
        return beans.getBean(Brokers.class).hasAny()
                || beans.getBeanNamesForType(NemconConnectionFactory.class, true, false).length > 0;
    }

    /** Returns the factory whose sessions can outlive a transaction; null if this is not a factory of Nemcon's. */
    private static @Nullable ConnectionFactory forListeners(@Nullable ConnectionFactory connections) {
        if (connections instanceof EnlistedConnections enlisted) {
            return enlisted.forListeners();
        }
        if (connections instanceof NemconConnectionFactory own) {
            return own.forListeners();
        }
        return connections instanceof ForListeners ? connections : null;
    }

    /** A resolver of the application's own, or one for JNDI, may return a topic whatever the container says. */
    private static boolean mayResolveTopics(DefaultMessageListenerContainer container) {
        Object standard = new DefaultMessageListenerContainer().getDestinationResolver();
        return !container.getDestinationResolver().getClass().equals(standard.getClass());
    }

    /** Calls the getter that Spring has for subclasses. */
    private static @Nullable Object transactionManagerOf(DefaultMessageListenerContainer container) {
        Method getter = Objects.requireNonNull(
                ReflectionUtils.findMethod(DefaultMessageListenerContainer.class, "getTransactionManager"),
                "this version of Spring does not expose the transaction manager of a listener container");
        ReflectionUtils.makeAccessible(getter);
        return ReflectionUtils.invokeMethod(getter, container);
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
