package io.nemcon.xa.pool;

import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.ConnectionPool;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A pool of the application, which lends a connection for each branch and gets it back as it was. Nemcon neither
 * configures nor closes it. Thread-safe.
 */
public final class ApplicationPool implements ConnectionPool {

    private final String name;
    private final ApplicationSource lender;

    private final AdaptedDatabase database;

    /** Null if a connection keeps the mode that it has. */
    private final @Nullable Boolean autoCommit;

    private final int maximumSize;
    private volatile boolean closed;

    public ApplicationPool(String name, ApplicationSource lender, AdaptedDatabase database, int maximumSize) {
        this.name = name;
        this.lender = lender;

        this.database = database;
        this.autoCommit = database.takesEitherCommitMode() ? null : database.configureForApplicationPool();
        this.maximumSize = maximumSize;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public DataSource dataSource() {
        return lender.dataSource();
    }

    @Override
    public int maximumSize() {
        return maximumSize;
    }

    @Override
    public int capacity() {
        return lender.capacity();
    }

    @Override
    public Connection borrow() throws SQLException {
        if (closed) {
            throw new SQLException("the data source of resource " + name + " is closed");
        }
        return started(lender.borrow());
    }

    @Override
    public Connection takeBack(Connection handedOver) throws SQLException {
        return started(lender.lent(handedOver));
    }

    private Connection started(LentConnection connection) throws SQLException {
        try {
            connection.start(autoCommit);
            return connection;
        } catch (SQLException broken) {
            connection.evict();
            throw broken;
        }
    }

    @Override
    public Connection forBranch(Connection borrowed) {
        return ((LentConnection) borrowed).serveBranch(database);
    }

    @Override
    public Connection handOver(Connection borrowed) throws SQLException {
        return ((LentConnection) borrowed).handOver();
    }

    @Override
    public void evict(Connection borrowed) {
        ((LentConnection) borrowed).evict();
    }

    @Override
    public void evictOthers() {
        lender.evictIdle();
    }

    @Override
    public boolean isReadOnly() {
        return lender.isReadOnly();
    }

    @Override
    public boolean overlaps() {
        return false;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }
}
