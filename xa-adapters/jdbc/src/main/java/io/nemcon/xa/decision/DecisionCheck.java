package io.nemcon.xa.decision;

import io.nemcon.xa.diagnosis.Finding;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Explains, for {@code nemcon doctor} and the log, whether a database is used as the last resource and why. Creates
 * nothing in the database.
 */
public final class DecisionCheck {

    public static final String TABLE_CHECK_NAME = "decision table";

    /** The name of the finding that says whether the database or the coordinator decides transactions. */
    public static final String DECIDED_BY_CHECK_NAME = "decided by";

    /** The finding for a kind of database that does not qualify as a last resource in any configuration. */
    public static final Finding NEVER_LAST_RESOURCE = notLastResourceFinding(ServerState.REASON_NOT_POSTGRESQL);

    /** How that finding begins for a database that can neither prepare nor decide. */
    public static final String NO_DATABASE = "no database";

    /** How it begins for a database that decides because it cannot prepare. */
    public static final String MUST_DECIDE = "this database (last resource commit), because it can't prepare. That is"
            + " weaker than a decision by the group: while it is unreachable, transactions in doubt keep their locks in"
            + " the other databases. ";

    private DecisionCheck() {}

    /**
     * Checks whether this user may write the decision table, or create it when it is needed.
     *
     * @param user the user to name in the suggested GRANT statement
     */
    public static Finding checkTableAccess(DecisionTable table, Connection connection, String user)
            throws SQLException {
        boolean exists = table.exists(connection);
        Optional<String> obstacle = exists ? Optional.empty() : table.describeCreateObstacle(connection);
        if (!(exists ? table.hasWritePrivileges(connection) : obstacle.isEmpty())) {
            return Finding.note(
                    TABLE_CHECK_NAME,
                    table.name()
                            + (exists
                                    ? " can't be written by this user"
                                    : " does not exist, and " + obstacle.orElseThrow())
                            + ", so this database can't be the last resource. Its transactions with other resources"
                            + " need two-phase commit or undo mode, and their decisions are written to Nemcon's own log",
                    table.createAndGrantSql(user));
        }
        return Finding.ok(
                TABLE_CHECK_NAME,
                exists
                        ? table.name() + " can be written"
                        : table.name()
                                + " will be created by the first transaction that uses this"
                                + " database as its last resource");
    }

    /**
     * Returns a finding that says whether the database is the last resource under {@code DecidedBy.AUTO}. Its verdict
     * is a note if the guarantees are weaker than with the coordinator's log.
     *
     * @param mustBeLastResource whether the database cannot prepare
     */
    public static Finding checkLastResourceUse(DecisionTable table, Connection connection, boolean mustBeLastResource)
            throws SQLException {
        if (checkTableAccess(table, connection, "").verdict() != Finding.Verdict.OK) {
            return mustBeLastResource
                    ? Finding.note(
                            DECIDED_BY_CHECK_NAME,
                            NO_DATABASE + ", so this one must be the only resource in its transactions: it can't"
                                    + " prepare, and it can't be the last resource because this user can't write "
                                    + table.name(),
                            "")
                    : notLastResourceFinding("this user can't write or create " + table.name());
        }
        return checkLastResourceUse(table.queryServerState(connection), mustBeLastResource);
    }

    static Finding checkLastResourceUse(ServerState state, boolean mustBeLastResource) {
        if (mustBeLastResource) {
            return Finding.note(DECIDED_BY_CHECK_NAME, (MUST_DECIDE + state.riskDescription()).strip(), "")
                    .withRisk(state.risk());
        }
        return state.unsuitableReason().isEmpty()
                ? Finding.ok(
                        DECIDED_BY_CHECK_NAME,
                        "this database (last resource commit), because it is a single PostgreSQL server that is"
                                + " reached directly and forces its commits to disk. If a transaction uses several"
                                + " such databases, only one of them is the last resource")
                : notLastResourceFinding(state.unsuitableReason());
    }

    /** Returns the {@linkplain ServerState#riskDescription description} in a finding that has a risk. */
    static String riskDescriptionIn(Finding decidedBy) {
        return decidedBy.words().replace(MUST_DECIDE, "");
    }

    /** Returns the finding for a database that is not used as the last resource, for the given reason. */
    static Finding notLastResourceFinding(String reason) {
        return Finding.ok(DECIDED_BY_CHECK_NAME, "the group or another database, not this one, because " + reason);
    }
}
