package io.nemcon.spring.boot.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.jms.TransactionalConnectionFactory;
import io.nemcon.jms.internal.EnlistingMetaData;
import io.nemcon.jms.internal.MessageRisks;
import io.nemcon.spring.boot.risk.BeanWatcher;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.Ordered;
import org.springframework.jms.core.JmsMessagingTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reports a {@code JmsTemplate} bean that uses a broker without XA in a transaction. Only the template's factory is
 * wrapped, so that beans keep their types, and callbacks get the broker's own sessions.
 */
final class WatchedTemplates extends BeanWatcher implements Ordered {

    private final Supplier<MessageRisks> risks;

    WatchedTemplates(ConfigurableListableBeanFactory beans) {
        super(RiskKind.BROKER_WITHOUT_XA, beans);
        this.risks = SingletonSupplier.of(() -> new MessageRisks(beans.getBean(Nemcon.class)));
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof JmsTemplate || bean instanceof JmsMessagingTemplate;
    }

    /** Another bean may have given the template another factory. */
    @Override
    protected void watchAgain(Object bean, String name) {
        watchInPlace(bean, name);
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        JmsTemplate template = bean instanceof JmsMessagingTemplate messaging
                ? messaging.getJmsTemplate()
                : bean instanceof JmsTemplate plain ? plain : null;
        ConnectionFactory connections = template == null ? null : template.getConnectionFactory();
        if (template != null
                && connections != null
                && !(connections instanceof TransactionalConnectionFactory || connections instanceof Watched)) {
            template.setConnectionFactory(watched(connections, name));
        }
        return true;
    }

    /** Spring takes it for the factory behind it, so that the template still finds a listener's session. */
    public interface Watched extends InfrastructureProxy {}

    private ConnectionFactory watched(ConnectionFactory connections, String template) {
        ProxyFactory proxy = new ProxyFactory(connections);
        // Applications cast a template's factory to its class.
        int modifiers = connections.getClass().getModifiers();
        proxy.setProxyTargetClass(Modifier.isPublic(modifiers) && !Modifier.isFinal(modifiers));
        proxy.addInterface(Watched.class);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getDeclaringClass() == InfrastructureProxy.class) {
                return TransactionSynchronizationUtils.unwrapResourceIfNecessary(connections);
            }
            Object returned = call.proceed();
            if (returned instanceof Connection connection) {
                try {
                    beforeUse(connection, template, connections);
                } catch (JMSException | RuntimeException failed) {
                    JmsUtils.closeConnection(connection);
                    throw failed;
                }
            }
            return returned;
        });
        return (ConnectionFactory) proxy.getProxy();
    }

    private void beforeUse(Connection connection, String template, ConnectionFactory connections) throws JMSException {
        if (risks.get().isInTransaction()
                && !(connection.getMetaData() instanceof EnlistingMetaData)
                && !isBrowsing()) {
            risks.get()
                    .check(
                            RiskKind.BROKER_WITHOUT_XA,
                            template,
                            "The bean '" + template + "' sends or receives in a transaction, but its "
                                    + connections.getClass().getName() + " does not take part in that");
        }
    }

    /** Browsing changes nothing. A template does not tell its factory what it needs a connection for. */
    private static boolean isBrowsing() {
        int framesMax = 32;
        return StackWalker.getInstance().walk(frames -> frames.limit(framesMax)
                .anyMatch(frame -> frame.getClassName().equals(JmsTemplate.class.getName())
                        && frame.getMethodName().startsWith("browse")));
    }
}
