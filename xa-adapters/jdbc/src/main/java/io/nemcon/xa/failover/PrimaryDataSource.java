package io.nemcon.xa.failover;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.ServerLists;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Gives a pool connections to the primary among the servers of a URL. Each stays with its server. Thread-safe. */
public final class PrimaryDataSource implements DataSource {

    private final AdapterSettings settings;
    private volatile int loginTimeoutSeconds;

    private PrimaryDataSource(AdapterSettings settings) {
        this.settings = settings;
    }

    /** Tells a pool how to connect: by its URL, or through this class if the URL lists several servers. */
    public static void configure(HikariConfig pool, AdapterSettings settings) {
        if (ServerLists.of(settings.url()) != null) {
            pool.setDataSource(new PrimaryDataSource(settings));
        } else {
            pool.setJdbcUrl(settings.url());
        }
        pool.setUsername(settings.user());
        pool.setPassword(settings.password());
        settings.optionsOfDriver().forEach(pool::addDataSourceProperty);
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection(null, null);
    }

    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        Properties properties = settings.driverProperties();
        if (user != null) {
            properties.setProperty("user", user);
        }
        if (password != null) {
            properties.setProperty("password", password);
        }
        int seconds = loginTimeoutSeconds;
        return seconds > 0
                ? Connecting.connect(settings.url(), properties, TimeUnit.SECONDS.toMillis(seconds))
                : Connecting.connect(settings.url(), properties);
    }

    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutSeconds = seconds;
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter out) {}

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("this data source does not use java.util.logging");
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLException("this data source is not a wrapper for " + type.getName());
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
