package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.util.function.BiConsumer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;

/**
 * Makes the {@code @LoadBalanced} beans of one type propagate transactions. Applications usually create these beans
 * without Spring Boot's customizers. This post-processor is ordered and Spring Cloud's are not, so the transaction is
 * added before the load balancer replaces the service's name, which is what {@code nemcon.services.called} lists.
 */
record LoadBalancedClients<T>(
        ConfigurableListableBeanFactory beans, Class<T> type, BiConsumer<T, CalledServices> addPropagation)
        implements EarlyPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (type.isInstance(bean)
                && beans.containsBeanDefinition(name)
                && beans.findAnnotationOnBean(name, LoadBalanced.class) != null) {
            addPropagation.accept(type.cast(bean), beans.getBean(CalledServices.class));
        }
        return bean;
    }
}
