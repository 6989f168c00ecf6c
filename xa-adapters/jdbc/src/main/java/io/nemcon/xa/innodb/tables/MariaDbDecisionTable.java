package io.nemcon.xa.innodb.tables;

import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table of decisions in MariaDB, beside that of witnesses. Each row says which connection wrote it, and a dirty
 * read sees that before the row is committed. Immutable.
 */
public class MariaDbDecisionTable extends DecisionTable {

    static final String NAME = "nemcon_decision";

    /** Most rows that one statement removes. */
    private static final int KEYS_MAX = 100;

    private final String schema;

    /** @param schema the same in every process and agent that uses the database */
    public MariaDbDecisionTable(String schema) {
        super("`" + schema.replace("`", "``") + "`." + NAME);
        this.schema = schema;
    }

    @Override
    protected ServerState queryServerState(Connection connection) throws SQLException {
        return stateOfInnoDb(connection);
    }

    @Override
    public boolean isRowPrepared(Connection connection, Gtrid gtrid) throws SQLException {
        return Queries.findsUncommitted(connection, selectOutcomeSql(gtrid) + " AND outcome = 'C'");
    }

    static ServerState stateOfInnoDb(Connection connection) throws SQLException {
        String forced = "@@innodb_flush_log_at_trx_commit IN (1, 3) AND (NOT @@log_bin OR @@sync_binlog = 1)";
        String crash = "1".equals(Queries.text(connection, "SELECT " + forced))
                ? ""
                : "A crash can lose the last decisions, because commits are not forced to disk: set"
                        + " innodb_flush_log_at_trx_commit and sync_binlog to 1.";
        // A promotion counts as a new run, because a replica is not compared with earlier commits.
        String run = Queries.text(
                connection,
                "SELECT CONCAT_WS('/', @@hostname, @@port, @@server_id, CAST(@@read_only AS CHAR), "
                        + "IF(CAST(@@innodb_read_only AS CHAR) IN ('0', 'OFF'), NULL, 'reader'), "
                        + ConnectionOwners.serverStarted(connection) + ")");
        return crash.isEmpty()
                ? ServerState.ofIncarnation(String.valueOf(run), "")
                : ServerState.ofUnforcedCommits(String.valueOf(run), crash);
    }

    /**
     * Refuses at once while semi-synchronous replication waits for a replica that is away: the write would keep a
     * thread of the server until that gives up. Once it has given up, it promises no replica, and commits count as they
     * are.
     */
    @Override
    protected Witness awaitDurability(Connection connection) throws SQLException {
        String waitsForNobody =
                "SELECT 1 FROM information_schema.GLOBAL_STATUS WHERE (VARIABLE_NAME, VARIABLE_VALUE) IN"
                        + " (('RPL_SEMI_SYNC_MASTER_STATUS', 'ON'), ('RPL_SEMI_SYNC_MASTER_CLIENTS', '0')) HAVING COUNT(*) = 2";
        boolean waiting = Queries.finds(
                connection,
                "SELECT 1 FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME ="
                        + " 'RPL_SEMI_SYNC_MASTER_WAIT_SESSIONS' AND VARIABLE_VALUE <> '0'");
        if (waiting && Queries.text(connection, waitsForNobody) != null) {
            throw new SQLException(
                    "the server's semi-synchronous replica is disconnected and has not acknowledged the latest"
                            + " commits, so a failover could still lose them",
                    "08007");
        }
        return super.awaitDurability(connection);
    }

    /** Reads the catalog, because the driver would log the error of a query on a missing table. */
    @Override
    protected boolean exists(Connection connection) throws SQLException {
        return Queries.finds(
                connection,
                "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = " + WitnessTable.text(schema)
                        + " AND TABLE_NAME = '" + NAME + "'");
    }

    @Override
    protected void requirePrimary(Connection connection) throws SQLException {
        ServerRole.requirePrimary(connection);
    }

    @Override
    protected boolean hasWritePrivileges(Connection connection) throws SQLException {
        return isAllowed(
                connection,
                "INSERT INTO " + name() + " (gtrid, outcome, decided_at) SELECT '', '', 0 FROM DUAL WHERE FALSE;"
                        + " DELETE FROM " + name()
                        + " WHERE FALSE; DO (SELECT COUNT(*) FROM " + name() + " WHERE FALSE)");
    }

    /**
     * Tries to create the table with two columns of one name: the server checks the rights first, and then refuses the
     * columns.
     */
    @Override
    protected Optional<String> describeCreateObstacle(Connection connection) throws SQLException {
        return isAllowed(connection, "CREATE TABLE " + name() + " (gtrid INT, gtrid INT)")
                ? Optional.empty()
                : Optional.of("this user lacks the privilege to create the decision table");
    }

    /**
     * Whether the user has the rights for these statements. Errors are handled in SQL, because the driver logs those
     * that reach it.
     */
    static boolean isAllowed(Connection connection, String statements) throws SQLException {
        return "1"
                .equals(Queries.text(
                        connection,
                        "BEGIN NOT ATOMIC DECLARE allowed BOOLEAN DEFAULT TRUE; DECLARE CONTINUE HANDLER FOR "
                                + InnoDbErrors.DUPLICATE_COLUMN + " BEGIN END; DECLARE CONTINUE HANDLER FOR "
                                + InnoDbErrors.TABLE_REFUSED + ", " + InnoDbErrors.DATABASE_REFUSED
                                + " SET allowed = FALSE; " + statements + "; SELECT allowed; END"));
    }

    @Override
    public List<String> createTableSql() {
        return List.of("CREATE TABLE IF NOT EXISTS " + name()
                + " (gtrid CHAR(56) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL,"
                + " decided_at BIGINT NOT NULL, connection_id BIGINT UNSIGNED NOT NULL DEFAULT (CONNECTION_ID()), "
                + detailsColumnDefinition() + ")"
                + " ENGINE=InnoDB");
    }

    /**
     * Removes the rows with few statements. These name the index, because the server might else read a small table as a
     * whole, and wait for rows that are being written.
     */
    @Override
    protected void remove(Connection connection, List<Gtrid> gtrids) throws SQLException {
        OwnTransaction.run(connection, () -> {
            try (Statement delete = connection.createStatement()) {
                for (int from = 0; from < gtrids.size(); from += KEYS_MAX) {
                    delete.addBatch(gtrids.subList(from, Math.min(from + KEYS_MAX, gtrids.size())).stream()
                            .map(gtrid -> "'" + gtrid + "'")
                            .collect(Collectors.joining(
                                    ", ",
                                    "DELETE decided FROM " + name()
                                            + " AS decided FORCE INDEX (PRIMARY) WHERE gtrid IN (",
                                    ")")));
                }
                delete.executeBatch();
            }
        });
    }

    /** Leaves a row from before the start of the server alone: its connection id may be a stranger's by now. */
    @Override
    protected void terminateInsertingSession(Connection connection, Gtrid gtrid) throws SQLException {
        Queries.execute(connection, "SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED");
        String holder = Queries.text(
                connection,
                "SELECT connection_id FROM " + name() + " WHERE gtrid = '" + gtrid
                        + "' AND connection_id IN (SELECT ID FROM information_schema.PROCESSLIST)"
                        + " AND decided_at / 1000 > UNIX_TIMESTAMP() - (SELECT VARIABLE_VALUE"
                        + " FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'UPTIME') - 1");
        if (holder != null) {
            Queries.execute(connection, "KILL HARD CONNECTION " + holder);
        }
    }
}
