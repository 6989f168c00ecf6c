package io.nemcon.xa.generated;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;

/** An application's own pool. Those that cannot recognize a broken connection by its errors validate each one. */
record Pool(DataSource connections, IntSupplier idle, IntSupplier borrowed, AutoCloseable closer) {
    static final int SIZE = 10;
    private static final int WAIT_MS = 15_000;

    static Pool open(Setup setup, String url) throws SQLException {
        return switch (setup.source()) {
            case HIKARI, HIKARI_CLASS_NAME -> hikari(new HikariDataSource(), setup, url);
            case HIKARI_SUBCLASS -> hikari(new HikariDataSource() {}, setup, url);
            case DRUID -> druid(url, setup.autoCommit());
            case DBCP2 -> dbcp2(url, setup.autoCommit());
            case TOMCAT -> tomcat(url, setup.autoCommit());
            case AGROAL -> agroal(url, setup.autoCommit());
            case URL, DATA_SOURCE, XA_DATA_SOURCE -> throw new IllegalArgumentException(setup + " has no pool");
        };
    }

    private static Pool hikari(HikariDataSource pool, Setup setup, String url) {
        if (setup.source() == Setup.Source.HIKARI_CLASS_NAME) {
            pool.setDataSourceClassName(setup.product().dataSourceClass);
            pool.addDataSourceProperty("url", url);
        } else {
            pool.setJdbcUrl(url);
        }
        pool.setAutoCommit(setup.autoCommit());
        pool.setMaximumPoolSize(SIZE);
        pool.setMinimumIdle(0);
        return new Pool(
                pool,
                () -> pool.getHikariPoolMXBean().getIdleConnections(),
                () -> pool.getHikariPoolMXBean().getActiveConnections(),
                pool);
    }

    private static Pool druid(String url, boolean autoCommit) throws SQLException {
        DruidDataSource pool = new DruidDataSource();
        pool.setUrl(url);
        pool.setDriver(DriverManager.getDriver(url));
        pool.setFilters("stat");
        pool.setTestWhileIdle(false);
        pool.setDefaultAutoCommit(autoCommit);
        pool.setMaxActive(SIZE);
        pool.setMaxWait(WAIT_MS);
        return new Pool(pool, pool::getPoolingCount, pool::getActiveCount, pool);
    }

    private static Pool dbcp2(String url, boolean autoCommit) {
        BasicDataSource pool = new BasicDataSource();
        pool.setUrl(url);
        pool.setDefaultAutoCommit(autoCommit);
        pool.setMaxTotal(SIZE);
        pool.setMaxWait(Duration.ofMillis(WAIT_MS));
        return new Pool(pool, pool::getNumIdle, pool::getNumActive, pool);
    }

    private static Pool tomcat(String url, boolean autoCommit) throws SQLException {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setUrl(url);
        pool.setDriverClassName(DriverManager.getDriver(url).getClass().getName());
        pool.setDefaultAutoCommit(autoCommit);
        pool.setTestOnBorrow(true);
        pool.setValidationInterval(0);
        pool.setInitialSize(0);
        pool.setMinIdle(0);
        pool.setMaxIdle(SIZE);
        pool.setMaxActive(SIZE);
        return new Pool(pool, pool::getIdle, pool::getActive, () -> pool.close(true));
    }

    private static Pool agroal(String url, boolean autoCommit) throws SQLException {
        AgroalDataSource pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .metricsEnabled()
                .connectionPoolConfiguration(settings -> settings.maxSize(SIZE)
                        .acquisitionTimeout(Duration.ofMillis(WAIT_MS))
                        .connectionValidator(ConnectionValidator.defaultValidator())
                        .validateOnBorrow(true)
                        .connectionFactoryConfiguration(
                                factory -> factory.jdbcUrl(url).autoCommit(autoCommit))));
        return new Pool(
                pool,
                () -> (int) pool.getMetrics().availableCount(),
                () -> (int) pool.getMetrics().activeCount(),
                pool);
    }
}
