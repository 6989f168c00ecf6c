package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.util.ClassUtils;

/** Reads from a data source of the application how it connects. Other pools than HikariCP are read by their getters. */
final class PoolSettingsReader {

    /** The shortest wait for a connection that HikariCP accepts. */
    private static final long WAIT_MIN_MS = 250;

    private static final String DRUID = "com.alibaba.druid.pool.DruidDataSource";
    private static final String TOMCAT = "org.apache.tomcat.jdbc.pool.DataSourceProxy";
    private static final String DBCP = "org.apache.commons.dbcp2.BasicDataSource";
    private static final String TOMCAT_DBCP = "org.apache.tomcat.dbcp.dbcp2.BasicDataSource";
    private static final String C3P0 = "com.mchange.v2.c3p0.impl.AbstractPoolBackedDataSource";
    private static final String POSTGRESQL = "org.postgresql.ds.common.BaseDataSource";
    private static final String H2 = "org.h2.jdbcx.JdbcDataSource";

    /** Libraries whose data sources always lead to the same database, so that their connections may be pooled again. */
    private static final List<String> PLAIN = List.of(
            "com.zaxxer.hikari.",
            "org.apache.tomcat.",
            "org.apache.commons.dbcp2.",
            "com.mchange.",
            "io.agroal.",
            "oracle.",
            "org.postgresql.",
            "org.mariadb.",
            "com.mysql.",
            "com.microsoft.sqlserver.",
            "com.ibm.db2.",
            "org.h2.",
            "org.hsqldb.",
            "org.apache.derby.",
            "org.sqlite.",
            DRUID);

    /** Interceptors of Tomcat's pool that only do housekeeping which HikariCP does too, or does not need. */
    private static final Pattern HOUSEKEEPING =
            Pattern.compile("(?:org\\.apache\\.tomcat\\.jdbc\\.pool\\.interceptor\\.)?"
                    + "(?:ConnectionState|StatementFinalizer|StatementCache|ResetAbandonedTimer)(?:\\(.*\\))?");

    private PoolSettingsReader() {}

    /** A setting of the application's pool that no pool of Nemcon's can have. */
    static final class UnsupportedSettingException extends Exception {
        private static final long serialVersionUID = 1;

        UnsupportedSettingException(String setting) {
            super(setting);
        }
    }

    /** Returns the settings of an equivalent pool; null if they can't be read from this kind of data source. */
    static @Nullable HikariConfig settingsOf(DataSource source) throws SQLException, UnsupportedSettingException {
        if (source instanceof HikariDataSource pool) {
            boolean byUrl =
                    pool.getJdbcUrl() != null && pool.getDataSource() == null && pool.getDataSourceClassName() == null;
            return byUrl && pool.getClass() == HikariDataSource.class ? pool : null;
        }
        if (source instanceof EmbeddedDatabase) {
            return source.isWrapperFor(SimpleDriverDataSource.class)
                    ? ofDriver(source.unwrap(SimpleDriverDataSource.class))
                    : null;
        }
        if (source instanceof AbstractDriverBasedDataSource driver) {
            return source.getClass().getName().startsWith("org.springframework.") ? ofDriver(driver) : null;
        }
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(source);
        return switch (implementer(source)) {
            case DRUID -> ofDruid(bean);
            case TOMCAT -> ofTomcat(bean);
            case DBCP, TOMCAT_DBCP -> ofDbcp(bean);
            case C3P0 -> ofC3p0(bean);
            case POSTGRESQL, H2 -> ofDriversOwn(bean);
            default -> null;
        };
    }

    /** Whether the data source is a known pool or driver, and no subclass has changed how it connects. */
    static boolean isPlain(DataSource source) {
        return PLAIN.stream().anyMatch(implementer(source)::startsWith);
    }

    /** Returns the name of the class that implements {@code getConnection()}. */
    static String implementer(DataSource source) {
        return ClassUtils.getMethod(source.getClass(), "getConnection", new Class<?>[0])
                .getDeclaringClass()
                .getName();
    }

    private static HikariConfig ofDriver(AbstractDriverBasedDataSource driver) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(driver.getUrl());
        pool.setUsername(driver.getUsername());
        pool.setPassword(driver.getPassword());
        pool.setCatalog(driver.getCatalog());
        pool.setSchema(driver.getSchema());
        Optional.ofNullable(driver.getConnectionProperties()).ifPresent(pool::setDataSourceProperties);
        pool.setMaximumPoolSize(NemconDataSourceBuilder.POOL_SIZE);
        pool.setMinimumIdle(1);
        return pool;
    }

    /** The URL of these data sources has all their other properties in it. */
    private static HikariConfig ofDriversOwn(BeanWrapper driver) {
        HikariConfig pool = login(driver, "user");
        pool.setMinimumIdle(1);
        return pool;
    }

    /** Druid's filters and callbacks work only on its own connections. */
    private static HikariConfig ofDruid(BeanWrapper druid) throws UnsupportedSettingException {
        requireUnset(druid, "proxyFilters", "passwordCallback", "userCallback");
        return ofPool(druid, druid.getPropertyValue("connectProperties"), "connectionInitSqls");
    }

    /** DBCP2 has no public getter for its connection properties. If their field can't be read, nothing is guessed. */
    private static @Nullable HikariConfig ofDbcp(BeanWrapper dbcp) throws UnsupportedSettingException {
        PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(dbcp.getWrappedInstance());
        if (!fields.isReadableProperty("connectionProperties")) {
            return null;
        }
        requireUnset(dbcp, "connectionFactoryClassName", "driverClassLoader", "defaultQueryTimeout");
        HikariConfig pool = ofPool(dbcp, fields.getPropertyValue("connectionProperties"), "connectionInitSqls");
        pool.setSchema((String) dbcp.getPropertyValue("defaultSchema"));
        return pool;
    }

    private static @Nullable HikariConfig ofC3p0(BeanWrapper c3p0) throws UnsupportedSettingException {
        if (!c3p0.isReadableProperty("jdbcUrl")) {
            return null;
        }
        requireUnset(c3p0, "connectionCustomizerClassName", "overrideDefaultUser");
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl((String) c3p0.getPropertyValue("jdbcUrl"));
        pool.setUsername((String) c3p0.getPropertyValue("user"));
        pool.setPassword((String) c3p0.getPropertyValue("password"));
        copyLimits(c3p0.getWrappedInstance(), pool);
        copyProperties(c3p0.getPropertyValue("properties"), pool);
        return pool;
    }

    /** The data source itself hides its password, so its pool properties are read. */
    private static HikariConfig ofTomcat(BeanWrapper source) throws UnsupportedSettingException {
        BeanWrapper tomcat = PropertyAccessorFactory.forBeanPropertyAccess(
                Objects.requireNonNull(source.getPropertyValue("poolProperties")));
        String interceptors = Objects.toString(tomcat.getPropertyValue("jdbcInterceptors"), "");
        boolean onlyHousekeeping = Stream.of(interceptors.split(";"))
                .map(String::strip)
                .allMatch(one -> one.isEmpty() || HOUSEKEEPING.matcher(one).matches());
        if (!onlyHousekeeping) {
            throw new UnsupportedSettingException("jdbcInterceptors");
        }
        requireUnset(tomcat, "dataSource", "dataSourceJNDI", "alternateUsernameAllowed");
        return ofPool(tomcat, tomcat.getPropertyValue("dbProperties"), "initSQL");
    }

    /**
     * Reads the settings that Druid, DBCP2 and Tomcat's pool all have under the same names.
     *
     * @param initSql the name of the property with one or more statements for each new connection
     */
    private static HikariConfig ofPool(BeanWrapper source, @Nullable Object properties, String initSql)
            throws UnsupportedSettingException {
        Object sql = source.getPropertyValue(initSql);
        Collection<?> statements =
                sql instanceof Collection<?> all ? all : Stream.ofNullable(sql).toList();
        if (statements.size() > 1) {
            throw new UnsupportedSettingException(initSql + " with more than one statement");
        }
        if (Objects.equals(source.getPropertyValue("defaultAutoCommit"), false)) {
            throw new UnsupportedSettingException("defaultAutoCommit");
        }
        requireUnset(source, "defaultReadOnly");
        HikariConfig pool = login(source, "username");
        pool.setCatalog((String) source.getPropertyValue("defaultCatalog"));
        statements.forEach(statement -> pool.setConnectionInitSql(statement.toString()));
        copyProperties(properties, pool);
        if (source.getPropertyValue("defaultTransactionIsolation") instanceof Integer level && level > 0) {
            pool.setTransactionIsolation(level.toString());
        }
        if (source.getPropertyValue("minIdle") instanceof Integer idle && idle >= 0) {
            pool.setMinimumIdle(Math.min(idle, pool.getMaximumPoolSize()));
        }
        return pool;
    }

    /** Pools keep their login among the properties too. It is left out, because it is set apart from them. */
    private static void copyProperties(@Nullable Object properties, HikariConfig pool) {
        if (properties instanceof Properties all) {
            all.forEach((name, value) -> pool.addDataSourceProperty(name.toString(), value));
            if (pool.getUsername() != null) {
                pool.getDataSourceProperties().remove("user");
            }
            if (pool.getPassword() != null) {
                pool.getDataSourceProperties().remove("password");
            }
        }
    }

    private static void requireUnset(BeanWrapper pool, String... properties) throws UnsupportedSettingException {
        for (String property : properties) {
            Object value = pool.getPropertyValue(property);
            if (value instanceof Collection<?> all ? !all.isEmpty() : value != null && !value.equals(false)) {
                throw new UnsupportedSettingException(property);
            }
        }
    }

    /** Gives a pool of Nemcon's the size of the application's, and its limit for the wait for a connection. */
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

    private static HikariConfig login(BeanWrapper source, String userProperty) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl((String) source.getPropertyValue("url"));
        pool.setUsername((String) source.getPropertyValue(userProperty));
        pool.setPassword((String) source.getPropertyValue("password"));
        copyLimits(source.getWrappedInstance(), pool);
        return pool;
    }
}
