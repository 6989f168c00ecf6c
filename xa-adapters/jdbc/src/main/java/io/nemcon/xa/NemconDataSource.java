package io.nemcon.xa;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.internal.ResourceInUse;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.failover.CounterSteps;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.handle.KeptTimeouts;
import io.nemcon.xa.handle.WatchedConnections;
import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.timeouts.ServerTimeouts;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A pooled data source that takes part in the calling thread's transaction. Thread-safe.
 *
 * <p>Inside a transaction, all connections of this data source are handles on one physical connection, which stays with
 * the transaction until it has ended. Closing a handle ends nothing, and its {@code commit()} and {@code rollback()}
 * are refused: the application ends the transaction. Outside a transaction, connections are ordinary pooled ones in
 * auto-commit mode.
 *
 * <pre>{@code
 * NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
 *         .url("jdbc:postgresql://db1/orders").user("app").password(secret).maximumPoolSize(16).build();
 * }</pre>
 */
public final class NemconDataSource implements DataSource, AutoCloseable {

    /** Class of SQLSTATEs for broken connections. */
    private static final String CONNECTION_LOST = "08";

    private final ResourceName name;
    private final Enlister enlister;
    private final @Nullable Nemcon client;
    private final RecoveryRegistrar registrar;
    private final DatabaseAccess access;
    private final AdaptedDatabase database;
    private final ConnectionPool pool;
    private final Admission admission;
    private final Intactness intactness;
    private final ServerTimeouts timeouts;
    private final boolean transactionRequired;
    private final StatementChecks statements;
    private final WatchedConnections watched;

    private final Enlister.BranchFactory branches = new Enlister.BranchFactory() {
        @Override
        public Branch open(BranchId id, BranchContext context) throws SQLException {
            return begin(id, context);
        }

        @Override
        public int capacity() {
            return pool.capacity();
        }
    };

    NemconDataSource(
            Enlister enlister,
            @Nullable Nemcon client,
            RecoveryRegistrar registrar,
            DatabaseAccess access,
            AdaptedDatabase database,
            ConnectionPool pool,
            Admission admission,
            Intactness intactness,
            ServerTimeouts timeouts,
            boolean transactionRequired) {
        this.name = access.settings().name();
        this.access = access;
        this.enlister = enlister;
        this.client = client;
        this.registrar = registrar;
        this.database = database;
        this.pool = pool;
        this.admission = admission;
        this.intactness = intactness;
        this.timeouts = timeouts;
        this.transactionRequired = transactionRequired;
        this.statements = new StatementChecks(
                database instanceof LocalDatabase ? access.settings().withMode(Mode.LOCAL) : access.settings());
        GuardedConnections guard = new GuardedConnections(
                name,
                enlister,
                database,
                pool,
                this::beginIfIntact,
                this::handOver,
                access.settings().verifyTimeout());
        this.watched = new WatchedConnections(name, enlister, guard, statements::schemaChanged);
    }

    /**
     * Starts building a data source for this client's transactions. The agent inside the client recovers the database.
     *
     * @param name the database's name in the group, the same in every process that uses it: 1 to 64 of
     *     {@code a-z A-Z 0-9 . _ -}
     * @throws IllegalArgumentException if the name has another length or other characters
     */
    public static NemconDataSourceBuilder builder(Nemcon nemcon, String name) {
        return new NemconDataSourceBuilder(
                nemcon.enlister(), nemcon, RecoveryRegistrar.of(ParticipantAgent.of(nemcon)), new ResourceName(name));
    }

    /**
     * Like {@link #builder(Nemcon, String)}, for transactions and an agent that are no {@link Nemcon} client's.
     *
     * @throws IllegalArgumentException if the name has another length or other characters
     */
    public static NemconDataSourceBuilder builder(Enlister enlister, RecoveryRegistrar registrar, String name) {
        return new NemconDataSourceBuilder(enlister, null, registrar, new ResourceName(name));
    }

    /** Returns the client that was given to {@link #builder(Nemcon, String)}; empty after the other builder. */
    public Optional<Nemcon> client() {
        return Optional.ofNullable(client);
    }

    /** The database's name in the group. */
    public ResourceName name() {
        return name;
    }

    /** What this database cannot do in transactions, as text for an operator; empty if nothing is missing. */
    public String limits() {
        return Databases.limits(database, admission, timeouts);
    }

    /**
     * Returns a handle on the transaction's connection, or a pooled connection in auto-commit mode if the thread has no
     * transaction.
     *
     * @throws SQLTransientConnectionException if the pool gives no connection within
     *     {@link NemconDataSourceBuilder#connectionTimeout}
     * @throws SQLException if the transaction takes no more work; with SQLSTATE 25000 if the thread has no transaction
     *     and {@link NemconDataSourceBuilder#transactionRequired} is set; with SQLSTATE 57000 if the group has
     *     suspended the database, or its undo log is damaged
     */
    @Override
    public Connection getConnection() throws SQLException {
        ResourceInUse.onConnect(name);
        Branch branch = enlister.enlist(name, branches);
        if (branch == null && transactionRequired) {
            throw new SQLException(
                    "resource " + name
                            + " can only be used inside a transaction (transactionRequired is set), and this thread"
                            + " has none: begin one, or join the caller's",
                    "25000");
        }
        if (branch == null) {
            return alone(OwnStatements.isConnecting());
        }
        if (branch instanceof WorkBranch work) {
            return work.newHandle();
        }
        throw new SQLException("resource " + name
                + " is already enlisted in this transaction by another data source or XAResource; give each of them a"
                + " different name. The enlisted branch is "
                + branch.describe());
    }

    /**
     * Begins a branch. If the pool's connection turns out to be dead nothing has happened yet, and the next one is
     * tried: after a restart of the database they all are.
     */
    private Branch begin(BranchId id, BranchContext context) throws SQLException {
        for (int left = pool.maximumSize(); ; left--) {
            BorrowedConnection borrowed = new BorrowedConnection(pool, borrowIntact());
            try {
                return begin(id, context, borrowed);
            } catch (SQLException e) {
                if (left <= 0 || !String.valueOf(e.getSQLState()).startsWith(CONNECTION_LOST)) {
                    throw e;
                }
            }
        }
    }

    private WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection borrowed) throws SQLException {
        timeouts.set(borrowed, context.millisLeft());
        CoordinatedSetting further = timeouts.forCoordination(borrowed, context::millisLeft);
        WorkBranch branch = BranchStart.begin(database, id, context, borrowed);
        if (further != null && branch instanceof TwoPhaseBranch limited) {
            limited.setWhenCoordinated(further);
        }
        admission.observe(branch, id, borrowed.connection());
        statements.apply(branch, context, borrowed.connection());
        return branch;
    }

    private WorkBranch beginIfIntact(BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException {
        try {
            intactness.check(borrowed.connection());
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
        return begin(id, context, borrowed);
    }

    private Connection borrowIntact() throws SQLException {
        Connection connection = borrow();
        try {
            intactness.check(connection);
            return connection;
        } catch (SQLException e) {
            if (Admission.REFUSED.equals(e.getSQLState())) {
                connection.close(); // there is nothing wrong with it
            } else {
                pool.evict(connection);
            }
            throw e;
        }
    }

    /** Nemcon's own statements are short, so the timeouts of an earlier transaction can stay for them. */
    private Connection alone(boolean forNemcon) throws SQLException {
        for (int left = pool.maximumSize(); ; left--) {
            Connection connection = borrow();
            try {
                if (!forNemcon) {
                    return forApplication(connection);
                }
                database.useAlone(connection);
                return connection;
            } catch (SQLException e) {
                pool.evict(connection);
                if (left <= 0 || !String.valueOf(e.getSQLState()).startsWith(CONNECTION_LOST)) {
                    throw e;
                }
            }
        }
    }

    private Connection forApplication(Connection borrowed) throws SQLException {
        if (enlister.inTransaction()) { // The enlister keeps the caller, an id generator, out on purpose.
            return handOver(borrowed);
        }
        database.useAlone(borrowed);
        KeptTimeouts kept = timeouts.keepForStatementsAlone(borrowed);
        return watched.watch(pool.handOver(borrowed), kept);
    }

    private Connection handOver(Connection connection) throws SQLException {
        database.useAlone(connection);
        timeouts.remove(connection);
        return pool.handOver(connection);
    }

    /** Tries the next connection if one is dead or leads to a former primary: after a failover they all do. */
    private Connection borrow() throws SQLException {
        for (int left = pool.maximumSize(); ; left--) {
            Connection connection = borrowUnchecked();
            try {
                if (admission.check(connection) || left <= 0) {
                    return connection;
                }
                pool.evict(connection);
                pool.evictOthers(); // Otherwise each of them would fail transactions in its turn.
            } catch (SQLException e) {
                pool.evict(connection);
                if (left <= 0 || !String.valueOf(e.getSQLState()).startsWith(CONNECTION_LOST)) {
                    throw e;
                }
            }
        }
    }

    private Connection borrowUnchecked() throws SQLException {
        try {
            return pool.borrow();
        } catch (SQLTransientConnectionException e) {
            throw new SQLTransientConnectionException(
                    "resource " + name + ": " + e.getMessage(), e.getSQLState(), e.getCause());
        }
    }

    CounterSteps.Pool poolOfCounter() {
        return new CounterSteps.Pool() {
            @Override
            public Connection borrow() throws SQLException {
                return alone(true);
            }

            @Override
            public void evict(Connection borrowed) {
                pool.evict(borrowed);
            }

            @Override
            public void checkAgain() {
                admission.checkAgain();
            }
        };
    }

    DatabaseAccess access() {
        return access;
    }

    /** Returns the pool, whose connections take part in no transaction. */
    DataSource plainPool() {
        return pool.dataSource();
    }

    /**
     * Closes the pool unless it is the application's, and ends recovery of the database by this client's agent.
     * Idempotent.
     */
    @Override
    public void close() {
        if (!pool.isClosed()) {
            registrar.unregister(name);
            pool.close();
            enlister.closed(name);
            database.close();
            access.close();
            PoolHousekeeping.SHARED.onPoolClosed();
        }
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() {
        return pool.isClosed();
    }

    /**
     * Not supported: all work of a transaction is done by one user, who is set on the builder.
     *
     * @throws SQLFeatureNotSupportedException always
     */
    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("resource " + name
                + ": getConnection(user, password) is not supported; set user and password on the builder");
    }

    @Override
    public @Nullable PrintWriter getLogWriter() throws SQLException {
        return pool.dataSource().getLogWriter();
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter out) throws SQLException {
        pool.dataSource().setLogWriter(out);
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        pool.dataSource().setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return pool.dataSource().getLoginTimeout();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return pool.dataSource().getParentLogger();
    }

    /**
     * Returns this object, or the pool underneath: a {@link HikariDataSource}, or the pool that was given to {@link
     * NemconDataSourceBuilder#borrowFrom}. Connections taken from the pool itself take part in no transaction.
     */
    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (type == ResourceName.class) { // The outbox asks for the name through the application's wrappers.
            return type.cast(name);
        }
        return type.isInstance(this) ? type.cast(this) : pool.dataSource().unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type == ResourceName.class
                || type.isInstance(this)
                || pool.dataSource().isWrapperFor(type);
    }

    @Override
    public String toString() {
        return "NemconDataSource[" + name + "]";
    }
}
