package io.nemcon.xa;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.handle.ConnectionMap;
import io.nemcon.xa.socket.ChangingServer;
import io.nemcon.xa.spi.AdaptedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the use of a restarted database until the group has confirmed that it was not set back to an older state,
 * and again if an incident says so later.
 * Costs one query for each connection of the pool, and one request to the group for each start of the server.
 * Behind a pooler it costs one query for each use of a connection. Thread-safe.
 */
final class Admission {

    /** SQLSTATE "operator intervention": the database takes no work now. */
    static final String REFUSED = "57000";

    /** How long a refusal is remembered, so that retries do not ask the group each time. */
    private static final long REFUSED_FOR_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ResourceName name;
    private final AdaptedDatabase database;
    private final RecoveryRegistrar registrar;

    /** What was admitted since the last suspension. The next one replaces it, and so has everything checked again. */
    private static final class Admitted {
        final long suspension;

        /** The driver's own connections. */
        final ConnectionMap<Boolean> connections = new ConnectionMap<>();

        volatile String incarnation = "";

        Admitted(long suspension) {
            this.suspension = suspension;
        }
    }

    private volatile Admitted admitted = new Admitted(0);

    private record Refused(String incarnation, String why, long untilNanos) {}

    private volatile @Nullable Refused refused;

    Admission(ResourceName name, AdaptedDatabase database, RecoveryRegistrar registrar) {
        this.name = name;
        this.database = database;
        this.registrar = registrar;
    }

    /**
     * Checks a connection just taken from the pool.
     *
     * @throws SQLException if the database may not be used; with state {@link #REFUSED} if the group says so
     */
    void check(Connection pooled) throws SQLException {
        String other = registrar.otherDatabase(name);
        if (!other.isEmpty()) {
            throw refusal(other);
        }
        Connection physical = pooled.unwrap(Connection.class);
        Admitted known = admitted;
        long suspension = registrar.suspension(name);
        if (known.suspension != suspension) {
            known = new Admitted(suspension);
            admitted = known;
        }
        if (known.connections.get(physical) != null) {
            if (!(database instanceof ChangingServer server && server.hasServerChanged(pooled))) {
                return;
            }
            known.connections.remove(physical);
        }
        String incarnation = database.lifeOf(pooled);
        if (incarnation != null && !incarnation.equals(known.incarnation)) {
            admit(incarnation, pooled);
            known.incarnation = incarnation;
        }
        known.connections.put(physical, true);
    }

    private void admit(String incarnation, Connection pooled) throws SQLException {
        Refused before = refused;
        if (before != null && before.incarnation().equals(incarnation) && System.nanoTime() - before.untilNanos() < 0) {
            throw refusal(before.why());
        }
        String why = registrar.refusal(name, database.whereaboutsOf(pooled));
        if (!why.isEmpty()) {
            refused = new Refused(incarnation, why, System.nanoTime() + REFUSED_FOR_NANOS);
            throw refusal(why);
        }
    }

    private static SQLException refusal(String why) {
        return new SQLException(why, REFUSED);
    }
}
