package io.nemcon.jms;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnectionFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does with a vendor's XAConnectionFactory what JMS has no method for, through its public bean properties. */
final class VendorFactory {

    private static final Logger LOG = LoggerFactory.getLogger(VendorFactory.class);

    /** The base class of the factories of ActiveMQ Classic. */
    private static final String CLASSIC = "org.apache.activemq.ActiveMQConnectionFactory";

    private VendorFactory() {}

    /**
     * Removes the client id from the factory and returns it; null if it has none or keeps it. A factory gives its id to
     * every connection, and the broker accepts only the first, which may be that of the recovery agent.
     */
    static @Nullable String takeClientId(XAConnectionFactory factory) {
        try {
            Object id = factory.getClass().getMethod("getClientID").invoke(factory);
            if (id instanceof String text && !text.isEmpty()) {
                factory.getClass().getMethod("setClientID", String.class).invoke(factory, (Object) null);
                return text;
            }
        } catch (NoSuchMethodException noSuchProperty) {
            LOG.debug("{} has no property clientID", factory.getClass().getName());
        } catch (ReflectiveOperationException refused) {
            LOG.warn(
                    "the client id could not be removed from {}, so the broker may refuse all connections but one. Give"
                            + " Nemcon a factory that has not been used yet, or set the id on the connection instead",
                    factory.getClass().getName(),
                    refused);
        }
        return null;
    }

    /**
     * Returns a factory whose connections work outside of transactions; null if there is none. The XA factories of
     * ActiveMQ Classic make XA sessions whatever they are asked for, so their settings are copied to their base class.
     */
    static @Nullable ConnectionFactory ordinary(XAConnectionFactory factory) throws JMSException {
        Class<?> base = factory.getClass();
        while (XAConnectionFactory.class.isAssignableFrom(base)) {
            base = base.getSuperclass();
        }
        if (!isClassic(base)) {
            return factory instanceof ConnectionFactory both ? both : null;
        }
        try {
            return (ConnectionFactory) copy(factory, base);
        } catch (ReflectiveOperationException failed) {
            JMSException told =
                    new JMSException("the settings of " + factory.getClass().getName() + " can't be copied"
                            + " for sessions outside of transactions: give the builder an ordinaryBroker(...)");
            told.initCause(failed);
            throw told;
        }
    }

    private static boolean isClassic(@Nullable Class<?> type) {
        return type != null && (type.getName().equals(CLASSIC) || isClassic(type.getSuperclass()));
    }

    private static Object copy(Object from, Class<?> type) throws ReflectiveOperationException {
        Object to = type.getConstructor().newInstance();
        copy(from, to, type.getMethod("getBrokerURL")); // first, because the URL sets other properties
        for (Method getter : type.getMethods()) {
            if (getter.getParameterCount() == 0
                    && !Modifier.isStatic(getter.getModifiers())
                    && getter.getName().matches("(get|is)(?!BrokerURL$|Properties$)[A-Z].*")) {
                copy(from, to, getter);
            }
        }
        return to;
    }

    private static void copy(Object from, Object to, Method getter) throws ReflectiveOperationException {
        Method setter;
        try {
            setter = to.getClass().getMethod(getter.getName().replaceFirst("get|is", "set"), getter.getReturnType());
        } catch (NoSuchMethodException readOnly) {
            return;
        }
        Object value = getter.invoke(from);
        if (value != null) {
            setter.invoke(to, value);
        }
    }
}
