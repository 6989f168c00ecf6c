package io.nemcon.xa;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAdapter;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.internal.DriverObjects;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import javax.sql.XADataSource;

/** Lets a standalone agent recover every kind of database that has an adapter. */
public final class DatabaseResourceAdapter implements ResourceAdapter {

    @Override
    public boolean accepts(String url) {
        return Adapters.forUrl(url) != null;
    }

    @Override
    public boolean accepts(ResourceAddress address) {
        String driverClass = address.driverClass();
        return driverClass == null
                ? accepts(address.url())
                : DriverObjects.isLoadableSubtypeOf(XADataSource.class, driverClass);
    }

    @Override
    public RecoverableResource open(ResourceAddress address) throws ResourceUnreachableException {
        AdapterSettings settings = settings(address);
        DatabaseAdapter adapter;
        try {
            adapter = VendorAdapter.forSettings(settings);
        } catch (IllegalArgumentException badProperty) {
            throw new ResourceUnreachableException("resource " + address.name(), badProperty);
        }
        if (adapter == null) {
            throw new IllegalArgumentException("no database adapter on the class path supports " + address.place());
        }
        try {
            return Databases.recoverable(Databases.open(adapter, settings));
        } catch (SQLException unfit) {
            throw new ResourceUnreachableException("resource " + address.name() + " at " + address.place(), unfit);
        }
    }

    /** Opens the database of a data source for a further agent in the same process, over its side connections. */
    public static RecoverableResource open(NemconDataSource source) throws ResourceUnreachableException {
        try {
            return source.access().recoverableForOtherLedger();
        } catch (SQLException unfit) {
            throw new ResourceUnreachableException("resource " + source.name(), unfit);
        }
    }

    /** Whether the server behind a connection refuses writes, as a replica does; false for an unknown database. */
    public static boolean isReadOnlyServer(Connection connection) throws SQLException {
        RecoveryDialect dialect = RecoveryDialect.of(connection);
        return dialect != null && dialect.isReadOnlyServer(connection);
    }

    /** Accepts databases that can't prepare: the agent asks them which transactions they decided. */
    private static AdapterSettings settings(ResourceAddress address) {
        Map<String, String> properties = new HashMap<>(address.properties());
        properties.put(AdapterSettings.MAY_DECIDE, "true");
        return new AdapterSettings(
                address.name(),
                address.url(),
                address.user(),
                address.password(),
                properties,
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
    }
}
