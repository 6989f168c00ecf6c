package io.nemcon.xa;

import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Opens a database with its adapter, or with plain JDBC if the adapter adds nothing to that. */
final class Databases {

    private Databases() {}

    /** Whether the adapter is used: in local mode only if it has more to offer than plain JDBC. */
    static boolean isAdapted(@Nullable DatabaseAdapter adapter, AdapterSettings settings) {
        return adapter != null && (settings.mode() != Mode.LOCAL || adapter.knowsLocalMode());
    }

    /** @param source null to connect as the settings say */
    static AdaptedDatabase open(
            @Nullable DatabaseAdapter adapter, AdapterSettings settings, @Nullable DataSource source)
            throws SQLException {
        return adapter != null && isAdapted(adapter, settings)
                ? adapter.open(settings)
                : LocalDatabase.open(settings, source);
    }
}
