package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the witness table when a branch finds it missing. Over a connection of its own, because in the branch's it
 * would commit the work there. Thread-safe.
 */
final class WitnessTableMaker {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessTableMaker.class);

    private static final String NO_SUCH_TABLE_STATE = "42S02";

    private final AdapterSettings settings;
    private final WitnessTable table;

    WitnessTableMaker(AdapterSettings settings, WitnessTable table) {
        this.settings = settings;
        this.table = table;
    }

    /**
     * Creates the table.
     *
     * @throws SQLException if that is not possible; it counts as a refusal, so that the branch's own connection stays
     *     usable
     */
    synchronized void make() throws SQLException {
        try (InnoDbInspection server = InnoDbInspection.open(settings)) {
            server.execute(table.create(server.nowMicros()));
            LOG.info(
                    "resource {}: created the table {} for commit markers, which show recovery whether a branch"
                            + " committed",
                    settings.name(),
                    table.name());
        } catch (SQLException e) {
            throw missing("could not be created: " + InnoDbErrors.message(e), e);
        }
    }

    /** The error to throw if the table is missing again. */
    SQLException missingAgain() {
        return missing("was dropped again right after Nemcon had created it", null);
    }

    private SQLException missing(String why, @Nullable SQLException cause) {
        return new SQLException(
                "the commit marker table " + table.name() + " does not exist and " + why + "; run " + table.create(),
                NO_SUCH_TABLE_STATE,
                InnoDbErrors.NO_SUCH_TABLE,
                cause);
    }
}
