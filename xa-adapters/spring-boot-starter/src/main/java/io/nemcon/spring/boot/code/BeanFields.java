package io.nemcon.spring.boot.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads the fields of the singletons that exist and whose classes are the application's. It creates no bean. */
public final class BeanFields {
    /** What a field of a bean holds. */
    public record Held(Object bean, String field, Object value) {}

    private BeanFields() {}

    /** Returns the values that have one of these types. Proxies are left out, because they stand for beans. */
    public static List<Held> of(
            ConfigurableListableBeanFactory beans, ApplicationPackages application, Class<?>... types) {
        List<Held> found = new ArrayList<>();
        for (Object bean : singletons(beans, application)) {
            for (Class<?> type = ClassUtils.getUserClass(bean); type != null; type = type.getSuperclass()) {
                for (Field field : fieldsOf(type)) {
                    Object value = field.getType().isPrimitive() || !field.trySetAccessible()
                            ? null
                            : ReflectionUtils.getField(field, bean);
                    if (value != null
                            && Stream.of(types).anyMatch(wanted -> wanted.isInstance(value))
                            && !AopUtils.isAopProxy(value)) {
                        found.add(new Held(bean, field.getName(), value));
                    }
                }
            }
        }
        return found;
    }

    private static List<Object> singletons(ConfigurableListableBeanFactory beans, ApplicationPackages application) {
        List<Object> found = new ArrayList<>();
        for (String name : beans.getSingletonNames()) {
            Object bean = behindProxies(beans.getSingleton(name));
            if (bean != null && application.contain(bean.getClass().getName())) {
                found.add(bean);
            }
        }
        return found;
    }

    private static @Nullable Object behindProxies(@Nullable Object bean) {
        return bean != null && AopUtils.isAopProxy(bean) ? behindProxies(AopProxyUtils.getSingletonTarget(bean)) : bean;
    }

    private static Field[] fieldsOf(Class<?> type) {
        try {
            return type.getDeclaredFields();
        } catch (LinkageError absentType) { // Spring cannot inject into such a class either.
            return new Field[0];
        }
    }
}
