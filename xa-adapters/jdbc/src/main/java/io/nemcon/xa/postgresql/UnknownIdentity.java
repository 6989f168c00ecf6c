package io.nemcon.xa.postgresql;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.internal.RiskCause;
import io.nemcon.xa.spi.AdapterSettings;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notes that the group knows another database under this name. A data source of the application may go on all the
 * same, because tests often use a new server with an old ledger: see {@link AdapterSettings#MAY_BE_UNKNOWN}. The database
 * then prepares nothing and reports no transaction ids, which would be mixed up with those of the other one. Thread-safe.
 */
final class UnknownIdentity {

    private final AdapterSettings settings;
    private final RiskCause unnoticedRestore;
    private final AtomicBoolean found = new AtomicBoolean();

    UnknownIdentity(AdapterSettings settings) {
        this.settings = settings;
        this.unnoticedRestore = new RiskCause(settings, RiskKind.UNNOTICED_RESTORE);
    }

    /** See {@link io.nemcon.agent.Position#goesOnAsStranger}. */
    boolean accept(String why) {
        boolean accepted = Boolean.parseBoolean(settings.properties().get(AdapterSettings.MAY_BE_UNKNOWN));
        if (accepted && found.compareAndSet(false, true)) {
            unnoticedRestore.report(
                    "it is limited to local mode, and Nemcon can't detect a restore of this database from a"
                            + " backup until this is fixed: " + why);
        }
        return accepted;
    }

    boolean isFound() {
        unnoticedRestore.repeat();
        return found.get();
    }
}
