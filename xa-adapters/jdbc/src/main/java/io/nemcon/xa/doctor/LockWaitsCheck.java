package io.nemcon.xa.doctor;

import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.util.Optional;

/** Checks whether this user can read the server's lock waits, in a database where Nemcon uses them. */
final class LockWaitsCheck {

    static final String NAME = "lock waits";

    private LockWaitsCheck() {}

    static Optional<Finding> run(AdaptedDatabase database, AdapterSettings settings, TimeLeft timeLeft) {
        DatabaseLockWaits waits = database instanceof DatabaseLockWaits.Owner owner ? owner.lockWaits() : null;
        if (waits == null) {
            return Optional.empty();
        }
        return timeLeft.millis() > 0
                ? waits.check(settings.mode()).map(LockWaitsCheck::forApplicationsOnly)
                : Optional.of(timeLeft.skip(NAME));
    }

    /** The doctor cannot tell whose user it has, and agents never read lock waits. */
    private static Finding forApplicationsOnly(Finding note) {
        return Finding.note(
                note.check(), note.words() + ". A standalone agent's user needs no fix for this", note.mend());
    }
}
