package io.nemcon.spring.jpa;

import io.nemcon.spring.scope.BoundResource;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Gives JDBC code the connections that Spring's local transaction managers would share with it: that of a pool which is
 * no bean, and that of a persistence unit's tenant. Thread-safe.
 */
public final class SharedConnections {

    /** A persistence unit with a connection for each tenant. */
    interface TenantUnit {
        /** @param unit an entity manager factory, or null for the primary one */
        boolean is(@Nullable Object unit);

        /** Returns null if there is no tenant. */
        @Nullable
        BoundResource bindConnection();
    }

    private record StandIn(DataSource original, DataSource enlisted) {}

    private final List<StandIn> standIns = new CopyOnWriteArrayList<>();
    private final List<TenantUnit> tenantUnits = new CopyOnWriteArrayList<>();

    /** Notes a data source that is no bean, so that the application's code still refers to the original. */
    public synchronized void addStandIn(DataSource original, DataSource enlisted) {
        if (original != enlisted && standIns.stream().noneMatch(known -> known.original() == original)) {
            standIns.add(new StandIn(original, enlisted));
        }
    }

    void add(TenantUnit unit) {
        tenantUnits.add(unit);
    }

    /** Called when the outermost method of a transaction begins. */
    public void bindStandIns(Consumer<BoundResource> owner) {
        for (StandIn standIn : standIns) {
            owner.accept(new SharedConnection(standIn.original(), standIn.enlisted()::getConnection, Connection::close)
                    .bind());
        }
    }

    /**
     * Called when the outermost method of a unit begins.
     *
     * @param unit its entity manager factory, or null for the primary one
     */
    public void bindTenant(@Nullable Object unit, Consumer<BoundResource> owner) {
        for (TenantUnit tenants : tenantUnits) {
            BoundResource bound = tenants.is(unit) ? tenants.bindConnection() : null;
            if (bound != null) {
                owner.accept(bound);
            }
        }
    }
}
