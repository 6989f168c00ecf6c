package io.nemcon.jndi;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NamingException;
import javax.naming.RefAddr;
import javax.naming.Reference;
import javax.naming.spi.ObjectFactory;
import javax.sql.DataSource;

/**
 * The resources of the calling web application: the factory for Tomcat's {@code context.xml}, and static methods for Jetty's
 * XML. The client's settings are in {@code nemcon.properties}.
 */
public final class NemconResources implements ObjectFactory {

    /** The attributes of a resource that are for Tomcat itself. */
    private static final Set<String> OF_CONTAINER = Set.of("factory", "description", "scope", "auth", "singleton");

    /** Returns the client. */
    public static Nemcon client() {
        return WebApplication.ofThread().setup.client();
    }

    /** Returns a data source of {@code nemcon.properties}. */
    public static NemconDataSource dataSource(String name) {
        return WebApplication.ofThread().setup.dataSource(name);
    }

    /**
     * Returns the {@code UserTransaction}. It is also the transaction manager and the synchronization registry, which have
     * no standard name in a servlet container, so that frameworks such as Spring find them.
     */
    public static LockingTransaction userTransaction() {
        Nemcon nemcon = client();
        List<Object> parts =
                List.of(nemcon.userTransaction(), nemcon.transactionManager(), nemcon.synchronizationRegistry());
        Class<?>[] types = {LockingTransaction.class, TransactionManager.class, TransactionSynchronizationRegistry.class
        };
        return (LockingTransaction) Proxy.newProxyInstance(
                NemconResources.class.getClassLoader(), types, (proxy, method, arguments) -> {
                    Object part = parts.stream()
                            .filter(method.getDeclaringClass()::isInstance)
                            .findFirst()
                            .orElseThrow();
                    try {
                        return method.getName().equals("equals")
                                ? proxy == arguments[0]
                                : method.invoke(part, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }

    @Override
    public Object getObjectInstance(Object declared, Name name, Context context, Hashtable<?, ?> environment)
            throws NamingException {
        Reference resource = (Reference) declared;
        String type = resource.getClassName();
        if (type.equals(DataSource.class.getName()) || type.equals(NemconDataSource.class.getName())) {
            return dataSource(name.get(name.size() - 1), resource);
        } else if (type.equals(UserTransaction.class.getName())) {
            return userTransaction();
        } else if (type.equals(TransactionManager.class.getName())) {
            return client().transactionManager();
        } else if (type.equals(TransactionSynchronizationRegistry.class.getName())) {
            return client().synchronizationRegistry();
        }
        throw new NamingException("Nemcon has no resource of the type " + type + ", which " + name + " asks for");
    }

    private static NemconDataSource dataSource(String lastOfJndiName, Reference resource) throws NamingException {
        Map<String, String> attributes = new HashMap<>();
        for (RefAddr attribute : Collections.list(resource.getAll())) {
            attributes.put(attribute.getType(), String.valueOf(attribute.getContent()));
        }
        attributes.keySet().removeAll(OF_CONTAINER);
        String name = Objects.requireNonNullElse(attributes.remove("resourceName"), lastOfJndiName);
        WebApplication application = WebApplication.ofThread();
        if (!attributes.isEmpty() && application.settings.dataSourceNames().contains(name)) {
            throw new NamingException("the data source " + name + " has properties and also the attributes "
                    + attributes.keySet() + ": keep all its settings in one place");
        }
        return application.setup.dataSource(
                name,
                () -> application
                        .settings
                        .withDataSource(name, attributes)
                        .dataSource(application.setup.client(), name));
    }
}
