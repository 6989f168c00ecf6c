package io.nemcon.spring.boot;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls Spring Boot's customizers of transaction managers by name, because versions 3 and 4 have different packages. */
final class ManagerCustomizers {

    private static final String[] CUSTOMIZERS = {
        "org.springframework.boot.autoconfigure.transaction.TransactionManagerCustomizers",
        "org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizers"
    };

    private ManagerCustomizers() {}

    /** Applies {@code spring.transaction.*}, the application's listeners and its other customizers. */
    static void customize(TransactionManager manager, ListableBeanFactory beans) {
        ClassLoader loader = ManagerCustomizers.class.getClassLoader();
        for (String name : CUSTOMIZERS) {
            if (ClassUtils.isPresent(name, loader)) {
                Class<?> type = ClassUtils.resolveClassName(name, loader);
                beans.getBeanProvider(type)
                        .ifAvailable(customizers -> ReflectionUtils.invokeMethod(
                                ClassUtils.getMethod(type, "customize", TransactionManager.class),
                                customizers,
                                manager));
            }
        }
    }
}
