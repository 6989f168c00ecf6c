package io.nemcon.xa.spi;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.internal.Uninterruptible;
import io.nemcon.core.text.Durations;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens connections outside any pool, in auto-commit mode even if the URL says otherwise. */
public final class Connecting {

    private static final Logger LOG = LoggerFactory.getLogger(Connecting.class);

    /** The remedy for a login that MySQL accepts only over an encrypted connection. */
    public static final String USE_TLS =
            "append sslMode=trust to the URL, or preferably sslMode=verify-ca with serverSslCert set to the file of the"
                    + " server's CA certificate (verify-full also checks the host name); the server must have TLS enabled";

    private Connecting() {}

    /** Returns the remedy for a failure to connect whose message does not suggest one; empty if none is known. */
    public static String remedyFor(SQLException error) {
        return String.valueOf(error.getMessage()).contains("RSA public key") ? USE_TLS : "";
    }

    /** Returns the error's message for a person: without passwords, and with the remedy if one is known. */
    public static String describe(SQLException error) {
        String remedy = remedyFor(error);
        return JdbcPasswords.masked(String.valueOf(error.getMessage())) + (remedy.isEmpty() ? "" : "; " + remedy);
    }

    /**
     * Connects. If the URL lists {@linkplain ServerLists several servers}, the connection leads to the first writable one.
     *
     * @throws SQLException the driver's own, with the passwords of the URL masked
     */
    public static Connection connect(String url, Properties properties) throws SQLException {
        ServerLists lists = ServerLists.of(url);
        return lists == null
                ? connectTo(url, properties)
                : PrimarySearch.connect(lists, url, server -> connectTo(server, properties));
    }

    private static Connection connectTo(String url, Properties properties) throws SQLException {
        try {
            return committing(DriverManager.getConnection(url, properties));
        } catch (SQLException e) {
            throw JdbcPasswords.masked(e, url);
        }
    }

    /** Switches the connection to auto-commit mode, and returns it. */
    public static Connection committing(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.setAutoCommit(true);
        }
        return connection;
    }

    /**
     * Connects within a time limit, whatever the URL says: a driver applies its own timeout to each address and each
     * attempt. A connection that opens too late is closed again. An interrupt does not end the wait; the thread stays
     * interrupted.
     */
    public static Connection connect(String url, Properties properties, long withinMs) throws SQLException {
        return within(withinMs, () -> connect(url, properties));
    }

    /** Opens a connection. */
    public interface Opening<C extends Connection> {
        C open() throws SQLException;
    }

    /** Opens a connection within a time limit, as {@link #connect(String, Properties, long)} does. */
    public static <C extends Connection> C within(long withinMs, Opening<C> opening) throws SQLException {
        CompletableFuture<C> opened = new CompletableFuture<>();
        inBackground(() -> {
            try {
                opened.complete(opening.open());
            } catch (SQLException | RuntimeException | Error e) { // the waiting thread throws it
                opened.completeExceptionally(e);
            }
        });
        try {
            return Uninterruptible.await(opened, TimeUnit.MILLISECONDS.toNanos(withinMs));
        } catch (TimeoutException over) {
            opened.whenComplete((late, failed) -> close(late));
            throw new SQLTimeoutException(
                    "the driver established no connection within " + Durations.exact(withinMs), "08001");
        } catch (ExecutionException e) {
            throw thrown(e.getCause());
        }
    }

    /** Runs a call that may wait for the database for a long time. */
    public static void inBackground(Runnable connecting) {
        Thread thread = new Thread(connecting, "nemcon-connecting");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Has a pool replace a connection that was evicted, by borrowing one in the background. Unless they are below their
     * minimum, HikariCP, Druid and Agroal open a connection only for a new request, and not for a thread that has been
     * waiting since the pool was full.
     */
    public static void requestReplacement(DataSource pool) {
        inBackground(() -> {
            try {
                pool.getConnection().close();
            } catch (SQLException | RuntimeException failed) {
                LOG.debug(
                        "a pool could not replace an evicted connection: {}", JdbcPasswords.masked(failed.toString()));
            }
        });
    }

    static SQLException thrown(@Nullable Throwable cause) {
        if (cause instanceof SQLException known) {
            return known;
        }
        return cause instanceof RuntimeException fault
                ? DriverCalls.failed(fault)
                : new SQLException("the driver failed: " + cause, cause);
    }

    /** Closes a connection that is no longer needed, and may be broken. */
    public static void close(@Nullable Connection late) {
        if (late == null) {
            return;
        }
        try {
            late.close();
        } catch (SQLException e) {
            LOG.debug("could not close a connection that is no longer needed", e);
        }
    }
}
