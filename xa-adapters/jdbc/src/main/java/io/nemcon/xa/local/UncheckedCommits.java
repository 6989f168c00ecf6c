package io.nemcon.xa.local;

import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports one-phase commits after an error whose effect could not be checked. They are not refused, because applications
 * that catch a duplicate key rely on them. Thread-safe.
 */
final class UncheckedCommits {

    private static final Logger LOG = LoggerFactory.getLogger(UncheckedCommits.class);

    /** The number of different errors that are reported. */
    private static final int ERRORS_MAX = 100;

    private final ResourceName resource;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    UncheckedCommits(ResourceName resource) {
        this.resource = resource;
    }

    /** Warns once of each kind of error. Its message is left out, because it may quote the application's data. */
    void report(SQLException error) {
        String kind = "SQLState " + error.getSQLState() + ", code " + error.getErrorCode();
        if (reported.size() < ERRORS_MAX && reported.add(kind)) {
            LOG.warn(
                    "resource {}: a transaction commits after the application has caught an error ({}). If that error"
                            + " rolls back the whole transaction in this database, the earlier work is lost, and Nemcon cannot"
                            + " detect that. Call Connection.setSavepoint() before the statement and rollback(savepoint) after it",
                    resource,
                    kind);
        }
    }
}
