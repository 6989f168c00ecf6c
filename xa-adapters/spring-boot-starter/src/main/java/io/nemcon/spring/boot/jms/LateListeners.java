package io.nemcon.spring.boot.jms;

import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Has the listeners of a bean checked that is created after the start, such as a lazy one. Spring runs post-processors
 * of this type last, and those without an order after the one that registers {@code @JmsListener} methods.
 */
record LateListeners(ListenerContainers containers) implements MergedBeanDefinitionPostProcessor {

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {}

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        containers.checkLateContainers(bean, name);
        return bean;
    }
}
