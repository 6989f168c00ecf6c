package io.nemcon.spring.boot.risk;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.core.ProducerPostProcessor;

/** Watches the producers of Spring Kafka's factory beans, and of the factories behind its template beans. */
public final class KafkaProducers implements BeanPostProcessor, SmartInitializingSingleton {
    private final DirectMessages messages;

    /** These are reported after the start, because a post-processor must not create the client early. */
    private final Set<String> unwatched = ConcurrentHashMap.newKeySet();

    private volatile boolean started;

    public KafkaProducers(BeanFactory beans) {
        this.messages = new DirectMessages(beans);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ProducerFactory<?, ?> factory) {
            watch(factory, name);
        } else if (bean instanceof KafkaTemplate<?, ?> template) {
            watch(template.getProducerFactory(), name);
        }
        return bean;
    }

    private <K, V> void watch(ProducerFactory<K, V> factory, String name) {
        if (factory == null || isWatched(factory)) {
            return;
        }
        factory.addPostProcessor(new Watcher<>(messages, name));
        if (!isWatched(factory)) {
            unwatched.add(name);
            if (started) {
                reportUnwatched(name);
            }
        }
    }

    private static boolean isWatched(ProducerFactory<?, ?> factory) {
        return factory.getPostProcessors().stream().anyMatch(Watcher.class::isInstance);
    }

    @Override
    public void afterSingletonsInstantiated() {
        started = true;
        unwatched.forEach(this::reportUnwatched);
    }

    private void reportUnwatched(String bean) {
        messages.notChecked(
                bean, "its ProducerFactory takes no post-processors, so its messages to Kafka are not seen");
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
