package io.nemcon.spring.boot;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Types that Spring Boot 3 and 4 keep in different packages, and that are therefore used by their names. */
final class BootTypes {

    static final String CONNECTION_DETAILS_3 = "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails";
    static final String CONNECTION_DETAILS_4 = "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails";
    static final String DATA_SOURCE_3 = "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration";
    static final String DATA_SOURCE_4 = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

    private static final String[] CUSTOMIZERS = {
        "org.springframework.boot.autoconfigure.transaction.TransactionManagerCustomizers",
        "org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizers"
    };

    private BootTypes() {}

    /** Applies {@code spring.transaction.*}, the application's listeners and its other customizers. */
    static void customize(TransactionManager manager, ListableBeanFactory beans) {
        ClassLoader loader = BootTypes.class.getClassLoader();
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
