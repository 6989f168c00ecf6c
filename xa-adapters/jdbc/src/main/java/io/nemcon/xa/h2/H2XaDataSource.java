package io.nemcon.xa.h2;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Login;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;

/** Creates the pool's connections, each of which wraps an XAConnection. Thread-safe. */
final class H2XaDataSource implements DataSource {

    private static final Pattern URL_CREDENTIALS_PATTERN =
            Pattern.compile(";(USER|PASSWORD)=((?:[^;\\\\]|\\\\.)*)", Pattern.CASE_INSENSITIVE);

    private static final Pattern REMOTE_URL_PATTERN = Pattern.compile("jdbc:h2:(?:tcp|ssl):");

    private final JdbcDataSource driver = new JdbcDataSource();
    private final JdbcDataSource withoutInitScript = new JdbcDataSource();
    private final AdapterSettings settings;

    /**
     * The user and password from the URL. They are removed from the URL, because H2 refuses credentials that are given
     * twice.
     */
    private final Map<String, String> urlCredentials = new HashMap<>();

    H2XaDataSource(AdapterSettings settings) {
        this.settings = settings;
        Matcher login = URL_CREDENTIALS_PATTERN.matcher(settings.url());
        StringBuilder url = new StringBuilder(login.replaceAll(found -> {
            urlCredentials.put(
                    found.group(1).toUpperCase(Locale.ROOT), found.group(2).replace("\\", ""));
            return "";
        }));
        Map<String, String> properties = new TreeMap<>(settings.optionsOfDriver());
        properties.forEach(
                (key, value) -> url.append(';').append(key).append('=').append(value));
        driver.setURL(url.toString());
        withoutInitScript.setURL(H2InitScript.removeFrom(url.toString()));
    }

    @Override
    public Connection getConnection() throws SQLException {
        Login credentials = settings.currentLogin();
        return getConnection(credentials.user(), credentials.password());
    }

    /** Called by the pool with its current credentials. */
    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        try {
            return new H2Connection(driver.getXAConnection(userOrDefault(user), passwordOrDefault(password)));
        } catch (SQLException e) {
            throw JdbcPasswords.masked(e, settings.url());
        }
    }

    private String userOrDefault(@Nullable String user) {
        return user == null ? urlCredentials.getOrDefault("USER", "") : user;
    }

    private String passwordOrDefault(@Nullable String password) {
        return password == null ? urlCredentials.getOrDefault("PASSWORD", "") : password;
    }

    /** Opens an unpooled connection without XA, which runs no {@code INIT} script. Connecting to a server is subject to a timeout. */
    Connection plainConnection() throws SQLException {
        Login credentials = settings.currentLogin();
        String user = userOrDefault(credentials.user());
        String password = passwordOrDefault(credentials.password());
        if (REMOTE_URL_PATTERN.matcher(settings.url()).lookingAt()) {
            Properties login = new Properties();
            login.setProperty("user", user);
            login.setProperty("password", password);
            return Connecting.connect(
                    withoutInitScript.getURL(), login, settings.verifyTimeout().toMillis());
        }
        try {
            return Connecting.committing(withoutInitScript.getConnection(user, password));
        } catch (SQLException e) {
            throw JdbcPasswords.masked(e, settings.url());
        }
    }

    @Override
    public @Nullable PrintWriter getLogWriter() throws SQLException {
        return driver.getLogWriter();
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter out) throws SQLException {
        driver.setLogWriter(out);
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        driver.setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return driver.getLoginTimeout();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return driver.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return driver.isWrapperFor(type);
    }
}
