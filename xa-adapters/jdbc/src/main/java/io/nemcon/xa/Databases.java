package io.nemcon.xa;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.recovery.AllModesRecovery;
import io.nemcon.xa.recovery.ModeRecovery;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.timeouts.ServerTimeouts;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens a database with its adapter, or with plain JDBC if the adapter adds nothing to that. */
final class Databases {

    private static final String NO_LOCK_WAITS =
            "A deadlock that spans this and another database ends only by a timeout.";

    private Databases() {}

    /** Returns what this database cannot do in transactions, as sentences; empty if nothing is missing. */
    static String limits(AdaptedDatabase database, Admission admission, ServerTimeouts timeouts) {
        boolean showsLockWaits = database instanceof DatabaseLockWaits.Owner owner && owner.lockWaits() != null;
        return Stream.of(database.limits(), showsLockWaits ? "" : NO_LOCK_WAITS, admission.limits(), timeouts.limits())
                .filter(sentences -> !sentences.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** In local mode an adapter may leave the commands to plain JDBC, and only add its {@code LocalDialect}. */
    static AdaptedDatabase open(@Nullable DatabaseAdapter adapter, AdapterSettings settings) throws SQLException {
        return adapter != null && (settings.mode() != Mode.LOCAL || adapter.knowsLocalMode(settings))
                ? adapter.open(settings)
                : LocalDatabase.open(settings);
    }

    /** Returns the database as a resource for an agent, which finishes the branches of every mode there. */
    static RecoverableResource recoverable(AdaptedDatabase database) {
        RecoverableResource configured = database.recoverable();
        return configured instanceof ModeRecovery ofOneMode ? new AllModesRecovery(ofOneMode) : configured;
    }
}
