package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.spring.routing.Router;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

/**
 * Reads the settings for a pool of Nemcon's that stands in for a data source of the application. That is needed for a
 * data source that is no pool, and for a database whose adapter has to open its connections itself.
 */
final class PoolSettingsReader {

    private static final String POSTGRESQL = "org.postgresql.ds.common.BaseDataSource";
    private static final String H2 = "org.h2.jdbcx.JdbcDataSource";

    /** Libraries whose data sources always lead to the same database, so that their connections may be pooled. */
    private static final List<String> PLAIN = List.of(
            "org.apache.tomcat.",
            "org.apache.commons.dbcp2.",
            "com.mchange.",
            "oracle.",
            "org.postgresql.",
            "org.mariadb.",
            "com.mysql.",
            "com.microsoft.sqlserver.",
            "com.ibm.db2.",
            "org.h2.",
            "org.hsqldb.",
            "org.apache.derby.",
            "org.sqlite.");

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

    /** Returns the settings of a pool for a data source that is none; null if they can't be read from it. */
    static @Nullable HikariConfig ofUnpooled(DataSource source) throws SQLException {
        if (source instanceof EmbeddedDatabase) {
            return source.isWrapperFor(SimpleDriverDataSource.class)
                    ? ofDriver(source.unwrap(SimpleDriverDataSource.class))
                    : null;
        }
        if (source instanceof AbstractDriverBasedDataSource driver) {
            return source.getClass().getName().startsWith("org.springframework.") ? ofDriver(driver) : null;
        }
        if (!List.of(POSTGRESQL, H2).contains(Router.implementer(source))) {
            return null;
        }
        // The URL of these data sources has all their other properties in it.
        HikariConfig pool = PoolLogin.read(PropertyAccessorFactory.forBeanPropertyAccess(source), "url", "user", null);
        pool.setMinimumIdle(1);
        return pool;
    }

    /** Whether the data source is a driver's own, and no subclass has changed how it connects. */
    static boolean isPlain(DataSource source) {
        return PLAIN.stream().anyMatch(Router.implementer(source)::startsWith);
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

    /**
     * Adds to the login of a pool its other settings, and returns it.
     *
     * @throws UnsupportedSettingException if a copy would behave differently
     */
    static HikariConfig copyOf(DataSource pool, HikariConfig login) throws UnsupportedSettingException {
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(pool);
        switch (Router.implementer(pool)) {
            case PoolLogin.DRUID -> {
                requireUnset(bean, "proxyFilters", "passwordCallback", "userCallback");
                copyCommon(bean, "connectionInitSqls", login);
            }
            case PoolLogin.TOMCAT -> copyTomcat(PoolLogin.tomcatProperties(bean), login);
            case PoolLogin.DBCP, PoolLogin.TOMCAT_DBCP -> {
                requireUnset(bean, "defaultQueryTimeout");
                copyCommon(bean, "connectionInitSqls", login);
                login.setSchema((String) bean.getPropertyValue("defaultSchema"));
            }
            case PoolLogin.C3P0 -> requireUnset(bean, "connectionCustomizerClassName");
            default -> {
                // The login of a HikariCP pool is its whole configuration.
            }
        }
        return login;
    }

    private static void copyTomcat(BeanWrapper tomcat, HikariConfig pool) throws UnsupportedSettingException {
        String interceptors = Objects.toString(tomcat.getPropertyValue("jdbcInterceptors"), "");
        boolean onlyHousekeeping = Stream.of(interceptors.split(";"))
                .map(String::strip)
                .allMatch(one -> one.isEmpty() || HOUSEKEEPING.matcher(one).matches());
        if (!onlyHousekeeping) {
            throw new UnsupportedSettingException("jdbcInterceptors");
        }
        copyCommon(tomcat, "initSQL", pool);
    }

    /**
     * Reads the settings that Druid, DBCP2 and Tomcat's pool all have under the same names.
     *
     * @param initSql the name of the property with one or more statements for each new connection
     */
    private static void copyCommon(BeanWrapper source, String initSql, HikariConfig pool)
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
        pool.setCatalog((String) source.getPropertyValue("defaultCatalog"));
        statements.forEach(statement -> pool.setConnectionInitSql(statement.toString()));
        if (source.getPropertyValue("defaultTransactionIsolation") instanceof Integer level && level > 0) {
            pool.setTransactionIsolation(level.toString());
        }
        if (source.getPropertyValue("minIdle") instanceof Integer idle && idle >= 0) {
            pool.setMinimumIdle(Math.min(idle, pool.getMaximumPoolSize()));
        }
    }

    private static void requireUnset(BeanWrapper pool, String... properties) throws UnsupportedSettingException {
        String set = PoolLogin.firstSet(pool, properties);
        if (set != null) {
            throw new UnsupportedSettingException(set);
        }
    }
}
