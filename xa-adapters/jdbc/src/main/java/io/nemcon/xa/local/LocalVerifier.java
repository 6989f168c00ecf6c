package io.nemcon.xa.local;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.xa.decision.Decision;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Deadline;
import java.sql.SQLException;

/**
 * Finds out whether a commit that decides its transaction was carried out, over another connection and within a time
 * limit. If not, it writes a row that rules the commit out from then on. Thread-safe.
 */
record LocalVerifier(AdapterSettings settings, SharedConnection connection) {

    OnePhaseEnd decided(Decision decision) {
        Deadline deadline = new Deadline(settings.verifyTimeout());
        String trouble;
        do {
            try {
                return connection.run(other -> decision.lookUp(other, settings.verifyTimeout()));
            } catch (SQLException e) {
                trouble = String.valueOf(e.getMessage());
            }
        } while (deadline.pause());
        return OnePhaseEnd.unknown("its deciding commit was not answered: " + trouble);
    }
}
