package io.nemcon.xa.pool;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.DriverCalls.Command;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What pools do differently for a connection that they have lent: how it is evicted, and whether they may take it back
 * by themselves. Not thread-safe.
 */
abstract class Loan {

    private static final Logger LOG = LoggerFactory.getLogger(Loan.class);

    private static final String DRUID = "com.alibaba.druid.pool.DruidPooledConnection";

    private static final String AGROAL = "io.agroal.pool.wrapper.ConnectionWrapper";
    private static final @Nullable Class<?> TOMCAT = Reflection.find("org.apache.tomcat.jdbc.pool.PooledConnection");

    static Loan of(DataSource pool, Connection pooled) throws SQLException {
        if (pool instanceof HikariDataSource hikari) {
            return new OfHikari(hikari, pooled);
        }
        return switch (pooled.getClass().getName()) {
            case DRUID -> new OfDruid(pooled);
            case AGROAL -> new OfAgroal(pool, pooled);
            default -> new OfOtherPool(pooled);
        };
    }

    /** Whether the connection was read-only when it was lent. Connector/J asks the server for that. */
    boolean wasReadOnly(Connection pooled) throws SQLException {
        return pooled.isReadOnly();
    }

    /** Whether a query of the pool's may have opened a transaction, if the connection does not auto-commit. */
    boolean mayHaveOpenTransaction() {
        return true;
    }

    /** Commits a branch on a connection of a pool whose connections do not auto-commit. */
    void commitWithoutAutoCommit(Connection physical) throws SQLException {
        physical.commit();
    }

    /** Called before the connection goes back to the pool, or on to the application. */
    void end() throws SQLException {}

    /** Called before a connection that has served a branch goes back to a pool whose connections do not auto-commit. */
    void beforeReturnWithoutAutoCommit() throws SQLException {}

    /** Has the physical connection closed in the background, and keeps the pool from lending it again. */
    abstract void evict(Connection physical);

    /** Closing may wait for a database that hangs. Each step is tried, because the connection may be broken. */
    private static void inBackground(Command... steps) {
        Thread thread = new Thread(() -> Stream.of(steps).forEach(Loan::attempt), "nemcon-evicting");
        thread.setDaemon(true);
        thread.start();
    }

    private static void attempt(Command step) {
        try {
            step.run();
        } catch (SQLException | RuntimeException broken) {
            LOG.debug("a connection failed while it was being evicted", broken);
        }
    }

    private static final class OfHikari extends Loan {
        private final HikariDataSource pool;
        private final Connection pooled;
        private boolean poolHasSeenCommit;

        OfHikari(HikariDataSource pool, Connection pooled) {
            this.pool = pool;
            this.pooled = pooled;
        }

        /** HikariCP restores its own setting whenever it gets a connection back. */
        @Override
        boolean wasReadOnly(Connection lent) {
            return pool.isReadOnly();
        }

        @Override
        boolean mayHaveOpenTransaction() {
            return pool.getConnectionTestQuery() != null || pool.getConnectionInitSql() != null;
        }

        @Override
        void commitWithoutAutoCommit(Connection physical) throws SQLException {
            pooled.commit();
            poolHasSeenCommit = true;
        }

        /** Unless HikariCP has seen a commit it would roll back by itself, and keep the connection even if that fails. */
        @Override
        void beforeReturnWithoutAutoCommit() throws SQLException {
            if (!poolHasSeenCommit) {
                pooled.rollback();
            }
        }

        @Override
        void evict(Connection physical) {
            ConnectionPool.of(pool).evict(pooled);
        }
    }

    /**
     * Druid's {@code removeAbandoned} would lend the connection to another thread while the branch is still open on it.
     * A branch is never abandoned, because its transaction has a timeout. So the time of borrowing, by which Druid
     * judges, is moved into the future until the loan ends.
     */
    private static final class OfDruid extends Loan {
        private static final long FUTURE_NANOS = TimeUnit.DAYS.toNanos(36_500);

        private final Connection pooled;
        private final long borrowedNanos;

        OfDruid(Connection pooled) throws SQLException {
            this.pooled = pooled;
            this.borrowedNanos = (Long) Reflection.get(pooled, "getConnectedTimeNano");
            setBorrowed(System.nanoTime() + FUTURE_NANOS);
        }

        private void setBorrowed(long nanos) throws SQLException {
            Reflection.call(pooled, "setConnectedTimeNano", long.class, nanos);
        }

        @Override
        void end() throws SQLException {
            setBorrowed(borrowedNanos);
        }

        @Override
        void evict(Connection physical) {
            inBackground(physical::close, this::discard, this::end, pooled::close);
        }

        /** Otherwise Druid would try to reset the closed connection, and log an error. */
        private void discard() throws SQLException {
            Object holder = Reflection.get(pooled, "getConnectionHolder");
            DataSource pool = (DataSource) Reflection.get(holder, "getDataSource");
            Reflection.call(pool, "discardConnection", holder.getClass(), holder);
            Reflection.call(pooled, "abandond");
            if ((Integer) Reflection.get(pool, "getWaitThreadCount") > 0) {
                Connecting.requestReplacement(pool);
            }
        }
    }

    /**
     * Agroal never takes an aborted connection back, and would lend a closed one again unless it is told. Only its
     * optional metrics say whether threads are waiting, so the connection is always replaced.
     */
    private static final class OfAgroal extends Loan {
        private final DataSource pool;
        private final Connection pooled;

        OfAgroal(DataSource pool, Connection pooled) {
            this.pool = pool;
            this.pooled = pooled;
        }

        @Override
        void evict(Connection physical) {
            inBackground(
                    () -> Reflection.call(Reflection.get(pooled, "getHandler"), "setFlushOnly"),
                    () -> physical.abort(Runnable::run),
                    physical::close,
                    pooled::close,
                    () -> Connecting.requestReplacement(pool));
        }
    }

    /** Pools drop a connection that was aborted or comes back closed. Tomcat's pool has to be told. */
    private static final class OfOtherPool extends Loan {
        private final Connection pooled;

        OfOtherPool(Connection pooled) {
            this.pooled = pooled;
        }

        @Override
        void evict(Connection physical) {
            inBackground(this::tellTomcat, () -> pooled.abort(Runnable::run), physical::close, pooled::close);
        }

        private void tellTomcat() throws SQLException {
            if (TOMCAT != null) {
                Reflection.call(pooled.unwrap(TOMCAT), "setDiscarded", boolean.class, true);
            }
        }
    }
}
