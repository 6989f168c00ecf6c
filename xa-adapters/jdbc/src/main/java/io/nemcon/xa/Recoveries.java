package io.nemcon.xa;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.xa.recovery.AllModesRecovery;
import io.nemcon.xa.recovery.ModeRecovery;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import org.jspecify.annotations.Nullable;

/** Creates what an agent uses to recover a database. */
final class Recoveries {

    private Recoveries() {}

    /** @param adapter null if the database has none */
    static RecoverableResource of(
            @Nullable DatabaseAdapter adapter, AdapterSettings settings, AdaptedDatabase database) {
        RecoverableResource configured = database.recoverable();
        return configured instanceof ModeRecovery ofOneMode ? new AllModesRecovery(ofOneMode) : configured;
    }
}
