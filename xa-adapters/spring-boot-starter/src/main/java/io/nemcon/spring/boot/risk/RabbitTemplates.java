package io.nemcon.spring.boot.risk;

import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Watches the messages of {@code RabbitTemplate} beans. */
public final class RabbitTemplates implements BeanPostProcessor {
    private final DirectMessages messages;

    public RabbitTemplates(BeanFactory beans) {
        this.messages = new DirectMessages(beans);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof RabbitTemplate template) {
            template.addBeforePublishPostProcessors(message -> {
                messages.beforeSend(name, "RabbitMQ");
                return message;
            });
        }
        return bean;
    }
}
