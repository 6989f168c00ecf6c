package io.nemcon.xa.pool;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.SideConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;

/**
 * A data source of the application, which may be a pool. If its login is not known, it also provides the side
 * connections. One connection is then reserved for each purpose, because the application's transactions can take all
 * others, and may be waiting for the very locks that recovery has to free. Thread-safe.
 */
public final class ApplicationSource implements SideConnections, AutoCloseable {

    private final DataSource source;
    private final DriverAccess driver;
    private final boolean readOnly;
    private final boolean pooled;
    private final Map<Purpose, Reservation> reservations = new EnumMap<>(Purpose.class);

    /** Takes one connection, to see what the data source's connections are like. */
    public ApplicationSource(DataSource source) throws SQLException {
        this.source = source;
        Connection physical;
        try (Connection sample = source.getConnection()) {
            this.readOnly = sample.isReadOnly();
            this.driver = DriverAccess.of(sample);
            physical = driver.physical(sample);
        }
        this.pooled = driver.adapter() == null || !physical.isClosed();
        for (Purpose purpose : Purpose.values()) {
            reservations.put(
                    purpose,
                    new Reservation(() -> lent(source.getConnection()), driver.adapter() != null, this::evictIdle));
        }
    }

    /** Returns the application's own object. */
    public DataSource dataSource() {
        return source;
    }

    public DriverAccess driver() {
        return driver;
    }

    /** Whether its connections are read-only when it gives them out. */
    boolean isReadOnly() {
        return readOnly;
    }

    /**
     * Reserves a connection for each purpose, provided that one more is left for the application. Otherwise it returns
     * false, and side connections are borrowed for each task.
     */
    public boolean reserve(Set<Purpose> purposes, long withinMs) {
        List<LentConnection> taken = new ArrayList<>();
        try {
            while (taken.size() <= purposes.size()) {
                taken.add(Connecting.within(withinMs, () -> lent(source.getConnection())));
            }
        } catch (SQLException tooFewOrSlow) {
            if (!hasRoomFor(purposes.size() + 1 - taken.size())) {
                taken.forEach(Connecting::close);
                return false;
            }
        }
        for (Purpose purpose : purposes) {
            reservation(purpose).keep();
            if (!taken.isEmpty()) {
                reservation(purpose).offer(taken.remove(0));
            }
        }
        taken.forEach(Connecting::close);
        return true;
    }

    /** Whether the data source is known to allow this many more connections, so that only its database was slow. */
    private boolean hasRoomFor(int more) {
        return !pooled
                || (source instanceof HikariDataSource hikari
                        && hikari.getHikariPoolMXBean() != null
                        && hikari.getHikariPoolMXBean().getActiveConnections() + more <= hikari.getMaximumPoolSize());
    }

    @Override
    public Connection open(Purpose purpose, long withinMs) throws SQLException {
        return reservation(purpose).open(withinMs);
    }

    private Reservation reservation(Purpose purpose) {
        return Objects.requireNonNull(reservations.get(purpose));
    }

    /** Returns how many connections are left for the application's work; 0 for another pool than HikariCP. */
    int capacity() {
        return source instanceof HikariDataSource hikari
                ? hikari.getMaximumPoolSize()
                        - (int) reservations.values().stream()
                                .filter(Reservation::keepsConnection)
                                .count()
                : 0;
    }

    /** Borrows a connection for the application's work. */
    LentConnection borrow() throws SQLException {
        return lent(takeForWork());
    }

    /**
     * Replaces the pool's other connections, which the same fault may have left silent. It would take seconds to find
     * that out for each of them, as it still does with other pools than HikariCP.
     */
    void evictIdle() {
        if (source instanceof HikariDataSource hikari) {
            ConnectionPool.of(hikari).evictOthers();
        }
    }

    /** Returns what a pool of Nemcon's takes its connections from. */
    public DataSource forOwnPool() {
        return new PinningDataSource(source, this::takeForWork, driver);
    }

    /** Whenever a reserved connection is gone, the next one that comes replaces it, whoever has asked for that. */
    private Connection takeForWork() throws SQLException {
        Connection connection = source.getConnection();
        for (Reservation reservation : reservations.values()) {
            if (reservation.isVacant()) {
                reservation.offer(lent(connection));
                connection = source.getConnection();
            }
        }
        return connection;
    }

    LentConnection lent(Connection pooled) throws SQLException {
        return new LentConnection(source, pooled, driver);
    }

    /** Gives the reserved connections up. A transaction that is not over yet may still borrow side connections. */
    @Override
    public void close() {
        reservations.values().forEach(Reservation::cancel);
    }
}
