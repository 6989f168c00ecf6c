package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.BeanFields.Held;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcAccessor;
import org.springframework.util.ClassUtils;

/**
 * Finds the application's beans with a field that leads to connections in which Nemcon has no part.
 *
 * @param isKnown tells whether Nemcon has seen a data source as a bean, or behind one
 */
record HeldConnections(
        ConfigurableListableBeanFactory beans, ApplicationPackages application, Predicate<DataSource> isKnown) {

    /** @param found gets the name of each such class, and what it holds */
    void find(BiConsumer<String, String> found) {
        for (Held held : BeanFields.of(
                beans,
                application,
                DataSource.class,
                Connection.class,
                JdbcAccessor.class,
                NamedParameterJdbcTemplate.class)) {
            if (!(held.bean() instanceof DataSource || held.bean() instanceof FactoryBean)
                    && isUnmanaged(held.value())) {
                String type = ClassUtils.getUserClass(held.bean()).getName();
                found.accept(
                        type,
                        "the field '" + held.field() + "' of " + type + " holds a "
                                + held.value().getClass().getName() + " whose connections come from no bean");
            }
        }
    }

    private boolean isUnmanaged(@Nullable Object value) {
        if (value instanceof NamedParameterJdbcTemplate template) {
            return isUnmanaged(template.getJdbcOperations());
        }
        if (value instanceof JdbcAccessor template) {
            return isUnmanaged(template.getDataSource());
        }
        if (value instanceof Connection) { // Those that Nemcon gives out are watched at each write.
            return !Proxy.isProxyClass(value.getClass())
                    && !value.getClass().getName().startsWith("io.nemcon.");
        }
        if (!(value instanceof DataSource source) || AopUtils.isAopProxy(source) || isBean(source)) {
            return false;
        }
        if (source instanceof DelegatingDataSource wrapper) {
            return isUnmanaged(wrapper.getTargetDataSource());
        }
        return !(source instanceof AbstractRoutingDataSource) && !isKnown.test(source);
    }

    @SuppressWarnings("ReferenceEquality") // A data source may be equal to a bean without being one.
    private boolean isBean(DataSource source) {
        return Stream.of(beans.getSingletonNames()).anyMatch(name -> beans.getSingleton(name) == source);
    }
}
