package io.nemcon.xa.spi;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * The pool that a database's connections come from: one that Nemcon has opened, or the application's own. Thread-safe.
 */
public interface ConnectionPool {

    /** Returns the view of a pool that the database's adapter has configured. */
    static ConnectionPool of(HikariDataSource pool) {
        return new ConfiguredPool(pool);
    }

    /** Returns the pool's name, for messages. */
    String name();

    /** Returns the pool itself. Its connections take part in no transaction. */
    DataSource dataSource();

    /** Returns the most connections that it may hold. */
    int maximumSize();

    /** Returns exactly how many connections branches can have at a time; 0 if that is not known. Must not block. */
    default int capacity() {
        return 0;
    }

    /** Takes a connection for the adapter's own statements. Closing it gives it back. */
    Connection borrow() throws SQLException;

    /** Returns a borrowed connection as the application's statements in a branch are to use it. */
    default Connection forBranch(Connection borrowed) {
        return borrowed;
    }

    /** Passes a borrowed connection to the application, for use outside of transactions. */
    default Connection handOver(Connection borrowed) throws SQLException {
        return borrowed;
    }

    /** Reverses {@link #handOver} for a connection that is still in auto-commit mode. Returns it as borrowed. */
    Connection takeBack(Connection handedOver) throws SQLException;

    /** Removes a borrowed connection from the pool. The physical connection is closed in the background. */
    void evict(Connection borrowed);

    /** Replaces all other connections as they become idle, if the pool can do that. */
    void evictOthers();

    /** Whether the pool makes all its connections read-only. */
    boolean isReadOnly();

    /** Whether a thread can begin another call while it waits for one of these connections. */
    boolean overlaps();

    /** Refuses to lend any more connections, and closes the pool unless it is the application's. */
    void close();

    /** Whether {@link #close} was called. */
    boolean isClosed();
}
