package io.nemcon.spring.boot.kafka;

import io.nemcon.kafka.KafkaOffsets;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.aopalliance.intercept.MethodInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;

/**
 * Spring's registry of listeners, which also makes each of them process a record once. Only here is a container complete,
 * with the listener and the error handler that retry topics give it.
 */
final class KafkaListeners extends KafkaListenerEndpointRegistry {

    private static final String EXCEPT = "nemcon.kafka.except";

    private static final Logger LOG = LoggerFactory.getLogger(KafkaListeners.class);

    private final BeanFactory beans;

    private KafkaListeners(BeanFactory beans) {
        this.beans = beans;
    }

    static void replaceRegistryIn(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanNamesForType(KafkaListenerEndpointRegistry.class, true, false)) {
            if (!(beans.getBeanDefinition(name) instanceof AbstractBeanDefinition definition)
                    || !KafkaListenerEndpointRegistry.class.getName().equals(definition.getBeanClassName())) {
                throw new UnsafeBeanException(
                        "The listeners in the application's own registry '" + name + "' could process a record twice.",
                        "Remove that bean, and use the registry that Spring Kafka provides.");
            }
            definition.setInstanceSupplier(() -> new KafkaListeners(beans));
        }
    }

    @Override
    protected MessageListenerContainer createListenerContainer(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory) {
        MessageListenerContainer created = super.createListenerContainer(endpoint, factory);
        String id = Objects.requireNonNullElse(endpoint.getMainListenerId(), String.valueOf(endpoint.getId()));
        List<String> excepted = Binder.get(beans.getBean(Environment.class))
                .bind(EXCEPT, Bindable.listOf(String.class))
                .orElse(List.of());
        if (excepted.contains(id)) {
            return created;
        }
        if (!(created instanceof AbstractMessageListenerContainer<?, ?> container)) {
            throw refusal(endpoint, "a share group has no offsets", "Use a consumer group");
        }
        requireFit(endpoint, container);
        ContainerProperties properties = container.getContainerProperties();
        Properties overrides = new Properties();
        overrides.putAll(properties.getKafkaConsumerProperties());
        overrides.putAll(KafkaOffsets.requiredSettings());
        properties.setKafkaConsumerProperties(overrides);

        // Retry topics hide their factory. They are in the cluster to which the templates send.
        Map<String, Object> settings = new HashMap<>(
                factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> known
                        ? known.getConsumerFactory().getConfigurationProperties()
                        : beans.getBean(KafkaProducers.class).settingsForDelivery());
        overrides.forEach((name, value) -> settings.put(name.toString(), value));
        RecordTransactions transactions = new RecordTransactions(beans.getBean(KafkaDatabase.class), settings);
        Object listener = properties.getMessageListener();
        properties.setAdviceChain(); // The listener has that advice already.
        properties.setMessageListener(advised(listener, new ListenerAdvice(transactions)));
        CommonErrorHandler handler =
                Objects.requireNonNullElseGet(container.getCommonErrorHandler(), DefaultErrorHandler::new);
        container.setCommonErrorHandler(
                (CommonErrorHandler) advised(handler, new ErrorHandlerAdvice(transactions, handler)));
        LOG.info(
                "the Kafka listener '{}' of group {} processes each record exactly once",
                endpoint.getId(),
                container.getGroupId());
        return container;
    }

    private static Object advised(Object target, MethodInterceptor advice) {
        ProxyFactory proxies = new ProxyFactory(target);
        proxies.addAdvice(advice);
        return proxies.getProxy();
    }

    private static void requireFit(KafkaListenerEndpoint endpoint, AbstractMessageListenerContainer<?, ?> container) {
        ContainerProperties properties = container.getContainerProperties();
        Object listener = properties.getMessageListener();
        while (listener instanceof DelegatingMessageListener<?> wrapper) {
            listener = wrapper.getDelegate();
        }
        if (properties.isAsyncAcks() || (listener instanceof AsyncRepliesAware replies && replies.isAsyncReplies())) {
            throw refusal(
                    endpoint,
                    "it finishes its records after their transaction has ended",
                    "Turn async-acks off, and let the method return when its work is done");
        }
        if (container.getGroupId() == null) {
            throw refusal(endpoint, "offsets belong to a consumer group, and it has none", "Give it a groupId");
        }
        if (hasTransactionManager(properties)) {
            throw refusal(
                    endpoint,
                    "its container begins transactions of its own",
                    "Give the container no transaction manager");
        }
    }

    @SuppressWarnings({"deprecation", "removal"}) // An application may still set it.
    private static boolean hasTransactionManager(ContainerProperties properties) {
        return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
    }

    private static UnsafeBeanException refusal(KafkaListenerEndpoint endpoint, String cause, String remedy) {
        return new UnsafeBeanException(
                "The Kafka listener '" + endpoint.getId() + "' of " + endpoint.getTopics()
                        + " can't process each record once: " + cause + ".",
                remedy + ", or add its id to " + EXCEPT + ".");
    }
}
