package io.nemcon.jms;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Creates the dynamic proxies around sessions, producers and consumers, and passes their calls on. */
final class Proxies {

    private Proxies() {}

    static Object of(Class<?>[] types, InvocationHandler calls) {
        return Proxy.newProxyInstance(Proxies.class.getClassLoader(), types, calls);
    }

    /** Calls the method, and throws what the method throws. */
    static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
