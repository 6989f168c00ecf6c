package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.core.ProducerPostProcessor;

/** Watches the producers of Spring Kafka's factory beans, and of the factories behind its template beans. */
public final class KafkaProducers extends BeanWatcher implements Ordered {
    private final DirectMessages messages;

    public KafkaProducers(ConfigurableListableBeanFactory beans) {
        super(RiskKind.BROKER_WITHOUT_XA, beans);
        this.messages = new DirectMessages(beans);
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof ProducerFactory || bean instanceof KafkaTemplate;
    }

    @Override
    protected Object watch(Object bean, String name) {
        addWatcher(factoryOf(bean), name);
        return bean;
    }

    /** A factory that is in use may keep a producer, which no later post-processor gets. */
    @Override
    protected boolean watchInPlace(Object bean, String name) {
        ProducerFactory<?, ?> factory = factoryOf(bean);
        boolean wasWatched = factory == null || isWatched(factory);
        addWatcher(factory, name);
        return wasWatched;
    }

    private static @Nullable ProducerFactory<?, ?> factoryOf(Object bean) {
        return bean instanceof KafkaTemplate<?, ?> template
                ? template.getProducerFactory()
                : (ProducerFactory<?, ?>) bean;
    }

    private <K, V> void addWatcher(@Nullable ProducerFactory<K, V> factory, String name) {
        if (factory == null || isWatched(factory)) {
            return;
        }
        factory.addPostProcessor(new Watcher<>(messages, name));
        if (!isWatched(factory)) {
            notChecked(
                    name,
                    "its ProducerFactory takes no post-processors, so its messages to Kafka are not seen. Use a"
                            + " DefaultKafkaProducerFactory");
        }
    }

    private static boolean isWatched(ProducerFactory<?, ?> factory) {
        return factory.getPostProcessors().stream().anyMatch(Watcher.class::isInstance);
    }

    private record Watcher<K, V>(DirectMessages messages, String bean) implements ProducerPostProcessor<K, V> {
        @Override
        @SuppressWarnings("unchecked") // The proxy has the interfaces of the producer.
        public Producer<K, V> apply(Producer<K, V> producer) {
            ProxyFactory proxy = new ProxyFactory(producer);
            proxy.addAdvice((MethodInterceptor) call -> {
                if (call.getMethod().getName().equals("send")) {
                    messages.beforeSend(bean, "Kafka");
                }
                return call.proceed();
            });
            return (Producer<K, V>) proxy.getProxy(Producer.class.getClassLoader());
        }
    }
}
