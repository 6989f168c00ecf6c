package io.nemcon.xa.pool;

import com.zaxxer.hikari.util.DriverDataSource;
import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.SideConnections;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A driver with a URL of its own around the driver of a known database, such as {@code jdbc:aws-wrapper:} or {@code
 * jdbc:tc:}. All connections are opened through it, because it may find the server or make the login. Thread-safe.
 */
public final class WrappingDriver implements SideConnections {

    /** The first connection may have to start a container, or to fetch a secret. */
    private static final long FIRST_CONNECTION_TIMEOUT_MS = 120_000;

    private final AdapterSettings declared;
    private final DriverAccess driver;
    private final DatabaseAdapter adapter;
    private final Connection sample;

    private WrappingDriver(AdapterSettings declared, DriverAccess driver, DatabaseAdapter adapter, Connection sample) {
        this.declared = declared;
        this.driver = driver;
        this.adapter = adapter;
        this.sample = sample;
    }

    /**
     * Connects to a URL that no adapter accepts. Returns null if no driver accepts it either, or there is no adapter for
     * what is behind it. Otherwise the caller has to call {@link #closeFirstConnection}.
     */
    public static @Nullable WrappingDriver detect(AdapterSettings declared) throws SQLException {
        if (!hasDriver(declared.url())) {
            return null;
        }
        Connection sample = declared.connect(
                Math.max(FIRST_CONNECTION_TIMEOUT_MS, declared.verifyTimeout().toMillis()));
        DatabaseAdapter adapter = null;
        try {
            DriverAccess driver = DriverAccess.of(sample);
            adapter = driver.adapter();
            return adapter == null ? null : new WrappingDriver(declared, driver, adapter, sample);
        } finally {
            if (adapter == null) {
                Connecting.close(sample);
            }
        }
    }

    /** Whether a driver on the class path accepts this URL. */
    public static boolean hasDriver(String url) {
        try {
            DriverManager.getDriver(url);
            return true;
        } catch (SQLException none) {
            return false;
        }
    }

    /** It stays open until the pool has started, because Testcontainers stops a database with its last connection. */
    public void closeFirstConnection() {
        Connecting.close(sample);
    }

    public DatabaseAdapter adapter() {
        return adapter;
    }

    /** Returns the settings for that adapter. */
    public AdapterSettings settings() {
        return adapter.forAdoptedConnections(declared.reachedThrough(this, driver.url()));
    }

    /**
     * Returns what a pool of Nemcon's takes its connections from.
     *
     * @param url as the application has given it
     */
    public DataSource forOwnPool(String url, @Nullable String driverClass) {
        DataSource source = new DriverDataSource(url, driverClass, declared.driverProperties(), null, null);
        return new PinningDataSource(source, source::getConnection, driver);
    }

    /** Statements go directly to the database's driver, so that the wrapper neither repeats nor redirects them. */
    @Override
    public Connection open(SideConnections.Purpose purpose, long withinMs) throws SQLException {
        Connection wrapper = driver.pinned(declared.connect(withinMs));
        Connection physical = driver.physical(wrapper);
        return new DelegatingConnection() {
            @Override
            public Connection delegate() {
                return physical;
            }

            @Override
            public <T> T unwrap(Class<T> type) throws SQLException {
                return physical.unwrap(type);
            }

            @Override
            public void close() throws SQLException {
                wrapper.close();
            }
        };
    }
}
