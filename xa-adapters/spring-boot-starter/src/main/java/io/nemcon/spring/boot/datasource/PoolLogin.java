package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.spring.routing.Router;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;

/** Reads from a pool of the application how it connects. Other pools than HikariCP are read by their getters. */
final class PoolLogin {

    static final String DRUID = "com.alibaba.druid.pool.DruidDataSource";
    static final String TOMCAT = "org.apache.tomcat.jdbc.pool.DataSourceProxy";
    static final String DBCP = "org.apache.commons.dbcp2.BasicDataSource";
    static final String TOMCAT_DBCP = "org.apache.tomcat.dbcp.dbcp2.BasicDataSource";
    static final String C3P0 = "com.mchange.v2.c3p0.impl.AbstractPoolBackedDataSource";

    private static final List<String> POOLS =
            List.of("com.zaxxer.hikari.", DRUID, TOMCAT, DBCP, TOMCAT_DBCP, C3P0, "io.agroal.", "oracle.ucp.");

    /** The shortest wait for a connection that HikariCP accepts. */
    private static final long WAIT_MIN_MS = 250;

    private PoolLogin() {}

    /** Whether the data source is a known pool, and no subclass has changed how it connects. */
    static boolean isPool(DataSource source) {
        return POOLS.stream().anyMatch(Router.implementer(source)::startsWith);
    }

    /** Returns the URL, login, driver properties and limits of a pool; null if it connects in some other way. */
    static @Nullable HikariConfig of(DataSource pool) {
        if (pool instanceof HikariDataSource hikari) {
            boolean byUrl = hikari.getJdbcUrl() != null
                    && hikari.getDataSource() == null
                    && hikari.getDataSourceClassName() == null;
            return byUrl && pool.getClass() == HikariDataSource.class ? hikari : null;
        }
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(pool);
        HikariConfig login = switch (Router.implementer(pool)) {
            case DRUID -> ofDruid(bean);
            case TOMCAT -> ofTomcat(bean);
            case DBCP, TOMCAT_DBCP -> ofDbcp(bean);
            case C3P0 -> ofC3p0(bean);
            default -> null;
        };
        return login == null || login.getJdbcUrl() == null ? null : login;
    }

    /** Asks the callbacks as Druid does for each of its connections. */
    private static HikariConfig ofDruid(BeanWrapper druid) {
        Object properties = druid.getPropertyValue("connectProperties");
        HikariConfig login = read(druid, "url", "username", properties);
        if (druid.getPropertyValue("userCallback") instanceof NameCallback user) {
            login.setUsername(user.getName());
        }
        if (druid.getPropertyValue("passwordCallback") instanceof PasswordCallback callback) {
            BeanWrapper setters = PropertyAccessorFactory.forBeanPropertyAccess(callback);
            if (setters.isWritableProperty("url") && setters.isWritableProperty("properties")) {
                setters.setPropertyValue("url", login.getJdbcUrl());
                setters.setPropertyValue("properties", properties);
            }
            Optional.ofNullable(callback.getPassword()).map(String::new).ifPresent(login::setPassword);
        }
        return login;
    }

    /** DBCP2 has no public getter for its connection properties. If their field can't be read, nothing is guessed. */
    private static @Nullable HikariConfig ofDbcp(BeanWrapper dbcp) {
        PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(dbcp.getWrappedInstance());
        return fields.isReadableProperty("connectionProperties")
                        && firstSet(dbcp, "connectionFactoryClassName", "driverClassLoader") == null
                ? read(dbcp, "url", "username", fields.getPropertyValue("connectionProperties"))
                : null;
    }

    private static @Nullable HikariConfig ofC3p0(BeanWrapper c3p0) {
        return c3p0.isReadableProperty("jdbcUrl") && firstSet(c3p0, "overrideDefaultUser") == null
                ? read(c3p0, "jdbcUrl", "user", c3p0.getPropertyValue("properties"))
                : null;
    }

    private static @Nullable HikariConfig ofTomcat(BeanWrapper source) {
        BeanWrapper tomcat = tomcatProperties(source);
        return firstSet(tomcat, "dataSource", "dataSourceJNDI", "alternateUsernameAllowed") == null
                ? read(tomcat, "url", "username", tomcat.getPropertyValue("dbProperties"))
                : null;
    }

    /** Tomcat's data source hides its password, so its pool properties are read. */
    static BeanWrapper tomcatProperties(BeanWrapper source) {
        return PropertyAccessorFactory.forBeanPropertyAccess(
                Objects.requireNonNull(source.getPropertyValue("poolProperties")));
    }

    /** Pools keep their login among the driver's properties too. It is left out there, because it is set apart. */
    static HikariConfig read(BeanWrapper source, String urlProperty, String userProperty, @Nullable Object properties) {
        HikariConfig login = new HikariConfig();
        login.setJdbcUrl((String) source.getPropertyValue(urlProperty));
        login.setUsername((String) source.getPropertyValue(userProperty));
        login.setPassword((String) source.getPropertyValue("password"));
        copyLimits(source.getWrappedInstance(), login);
        if (properties instanceof Properties all) {
            all.forEach((name, value) -> login.addDataSourceProperty(name.toString(), value));
        }
        if (login.getUsername() != null) {
            login.getDataSourceProperties().remove("user");
        }
        if (login.getPassword() != null) {
            login.getDataSourceProperties().remove("password");
        }
        return login;
    }

    /** Returns the first of these properties that is set; null if none is. */
    static @Nullable String firstSet(BeanWrapper pool, String... properties) {
        for (String property : properties) {
            Object value = pool.getPropertyValue(property);
            if (value instanceof Collection<?> all ? !all.isEmpty() : value != null && !value.equals(false)) {
                return property;
            }
        }
        return null;
    }

    /** Copies the size of the application's pool, and its limit for the wait for a connection. */
    static void copyLimits(Object source, HikariConfig pool) {
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(source);
        pool.setMaximumPoolSize((int) firstPositive(bean, "maximumPoolSize", "maxActive", "maxTotal", "maxPoolSize")
                .orElse(NemconDataSourceBuilder.POOL_SIZE));
        firstPositive(bean, "connectionTimeout", "maxWaitMillis", "maxWait", "checkoutTimeout")
                .ifPresent(millis -> pool.setConnectionTimeout(Math.max(WAIT_MIN_MS, millis)));
    }

    /** Pools write "no limit" as zero, as a negative number, or as the highest one. */
    private static OptionalLong firstPositive(BeanWrapper pool, String... properties) {
        return Stream.of(properties)
                .filter(pool::isReadableProperty)
                .map(pool::getPropertyValue)
                .mapToLong(value -> value instanceof Number number ? number.longValue() : 0)
                .filter(value -> value > 0 && value < Integer.MAX_VALUE)
                .findFirst();
    }
}
