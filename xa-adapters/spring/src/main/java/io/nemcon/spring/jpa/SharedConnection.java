package io.nemcon.spring.jpa;

import io.nemcon.spring.scope.BoundResource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * A connection that Spring's JDBC support, and a persistence unit with tenants, get for a data source during one method. It is opened at its first use, and
 * given back before the transaction completes, because that may take statements. Used by one thread.
 */
class SharedConnection extends BoundResource implements ConnectionHandle {

    interface Opening {
        Connection open() throws SQLException;
    }

    interface Closing {
        void close(Connection connection) throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(SharedConnection.class);

    private final Opening opening;
    private final Closing closing;

    /** Oldest first. There are several only after {@link #reopen}. */
    private final List<Connection> opened = new ArrayList<>(1);

    private final ConnectionHolder holder = new ConnectionHolder(this);
    private boolean completing;

    /** How many persistence contexts have the connection. */
    private int borrowers;

    SharedConnection(DataSource key, Opening opening, Closing closing) {
        super(key);
        this.opening = opening;
        this.closing = closing;
    }

    final BoundResource bind() {
        holder.setSynchronizedWithTransaction(true);
        return bind(holder);
    }

    @Override
    public final Connection getConnection() {
        try {
            if (opened.isEmpty()) {
                opened.add(opening.open());
            }
            return opened.get(0);
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", e);
        }
    }

    /** Once the transaction completes, each operation has a connection of its own. */
    @Override
    public final void releaseConnection(Connection connection) {
        if (completing) {
            giveBack();
        }
    }

    /** Lends the connection to a persistence context. Returns null once the transaction completes. */
    final @Nullable Connection lend() {
        if (completing) {
            return null;
        }
        Connection connection = getConnection();
        borrowers++;
        return connection;
    }

    /** Returns false if the connection is not this one, so that the caller has to give it back. */
    final boolean takeBack(Connection connection) {
        boolean own = !opened.isEmpty() && opened.get(0) == connection;
        borrowers -= own ? 1 : 0;
        return own;
    }

    /** Repeats whatever opening does to the database session. The connection that JDBC code has stays valid. */
    final void reopen() throws SQLException {
        if (!opened.isEmpty()) {
            opened.add(opening.open());
        }
    }

    /** A holder that is still in use would keep a connection that was given back. */
    @Override
    public final void beforeCompletion() {
        completing = true;
        if (borrowers > 0) {
            opened.clear(); // A result that was not closed keeps it in its persistence context, which still has to
            // flush.
        }
        while (holder.isOpen()) {
            holder.released();
        }
        giveBack();
    }

    @Override
    protected void release() {
        giveBack();
    }

    private void giveBack() {
        List<Connection> all = List.copyOf(opened);
        opened.clear();
        for (Connection connection : all) {
            try {
                closing.close(connection);
            } catch (SQLException | RuntimeException e) {
                LOG.warn("a connection could not be given back: {}", e.getMessage());
            }
        }
    }
}
