package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessagePostProcessor;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;

/** Watches the messages of {@code RabbitTemplate} beans. */
public final class RabbitTemplates extends BeanWatcher implements Ordered {
    private final DirectMessages messages;

    public RabbitTemplates(ConfigurableListableBeanFactory beans) {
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
        return bean instanceof RabbitTemplate;
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        RabbitTemplate template = (RabbitTemplate) bean;
        Watcher watcher = new Watcher(messages, name);
        template.removeBeforePublishPostProcessor(watcher);
        template.addBeforePublishPostProcessors(watcher);
        return true;
    }

    /** The template's setter replaces all post-processors. */
    @Override
    protected void watchAgain(Object bean, String name) {
        watchInPlace(bean, name);
    }

    private record Watcher(DirectMessages messages, String bean) implements MessagePostProcessor {
        @Override
        public Message postProcessMessage(Message message) {
            messages.beforeSend(bean, "RabbitMQ");
            return message;
        }
    }
}
