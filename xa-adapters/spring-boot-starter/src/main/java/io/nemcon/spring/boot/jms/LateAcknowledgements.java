package io.nemcon.spring.boot.jms;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.InfrastructureProxy;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes the local transaction of a listener's session end after the JTA transaction, for a broker without XA. A
 * container that keeps its session commits it as soon as the listener returns, and would lose the message if the
 * databases then failed to commit.
 */
final class LateAcknowledgements implements MethodInterceptor {

    private LateAcknowledgements() {}

    /** Spring takes the result for the same resource, so a JmsTemplate still sends in the listener's session. */
    static ConnectionFactory around(ConnectionFactory connections) {
        ProxyFactory proxy = proxyOf(connections);
        proxy.addInterface(InfrastructureProxy.class);
        proxy.addAdvice(0, (MethodInterceptor) call ->
                call.getMethod().getDeclaringClass() == InfrastructureProxy.class ? connections : call.proceed());
        return (ConnectionFactory) proxy.getProxy();
    }

    private static ProxyFactory proxyOf(Object target) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice(new LateAcknowledgements());
        return proxy;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (call.getThis() instanceof Session session
                && call.getMethod().getName().equals("commit")
                && TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new Acknowledgement(session));
            return null;
        }
        Object returned = call.proceed();
        Class<?> type = call.getMethod().getReturnType();
        return returned != null && (type == Connection.class || type == Session.class)
                ? proxyOf(returned).getProxy()
                : returned;
    }

    private record Acknowledgement(Session session) implements TransactionSynchronization {

        @Override
        public void afterCompletion(int status) {
            try {
                if (status == STATUS_COMMITTED) {
                    JmsUtils.commitIfNecessary(session);
                } else {
                    JmsUtils.rollbackIfNecessary(session);
                }
            } catch (JMSException failed) {
                throw JmsUtils.convertJmsAccessException(failed);
            }
        }
    }
}
