package io.nemcon.xa.innodb.lockwait;

import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.waits.InvisibleWaitsException;
import io.nemcon.xa.waits.LockWaitDialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads InnoDB's lock waits, in MariaDB and MySQL.
 *
 * <p>The table {@code INNODB_TRX} is a cache that is filled again only if nobody has read it for 100 ms, so while
 * several processes ask, it can show waits that are long over. Each question therefore runs in a transaction and has a
 * unique mark in its text, and an answer counts only if the table shows that mark. All processes read the table at the
 * same moments by the server's clock, which leaves the gaps that it needs.
 */
public final class InnoDbLockWaits implements LockWaitDialect {

    private static final int ATTEMPTS = 4;
    private static final int ATTEMPTS_OF_CHECK = 16;
    private static final int ROWS_MAX = 100_000;

    /** Sleeps until the server's clock is at the next multiple of 150 ms. */
    private static final String AWAIT_TURN = "SLEEP(0.15 - MOD(UNIX_TIMESTAMP(NOW(6)), 0.15))";

    /** MariaDB shows the id 0 for all transactions that have only read, so it does not identify such a blocker. */
    private static final String IN_MARIADB = " FROM information_schema.INNODB_LOCK_WAITS w"
            + " JOIN information_schema.INNODB_TRX r ON r.trx_requested_lock_id = w.requested_lock_id"
            + " JOIN information_schema.INNODB_TRX b ON b.trx_id = w.blocking_trx_id AND b.trx_id <> 0";

    /** The thread ids of this table are those that created the locks, which may have been done for another session. */
    private static final String IN_MYSQL = " FROM performance_schema.data_lock_waits w"
            + " JOIN information_schema.INNODB_TRX r ON r.trx_id = w.requesting_engine_transaction_id"
            + " JOIN information_schema.INNODB_TRX b ON b.trx_id = w.blocking_engine_transaction_id";

    private final boolean mySql;
    private final AtomicLong questions = new AtomicLong();

    public InnoDbLockWaits(boolean mySql) {
        this.mySql = mySql;
    }

    @Override
    public ServerWaits read(Connection connection, List<Long> connections) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            ServerWaits empty = serverOf(statement);
            Map<Long, List<LockHolder>> blockers = Objects.requireNonNullElseGet(
                    rowLockBlockers(statement, empty.server(), ATTEMPTS), HashMap::new); // the next report asks again
            Set<Long> involved = new LinkedHashSet<>(connections);
            blockers.values().stream()
                    .flatMap(List::stream)
                    .forEach(holder -> involved.add(((LockHolder.Connection) holder).id()));
            GuardWaits.of(statement, involved)
                    .forEach((waiter, holder) -> blockers.computeIfAbsent(waiter, first -> new ArrayList<>())
                            .add(new LockHolder.Transaction(holder)));
            return new ServerWaits(empty.server(), empty.started(), blockers);
        }
    }

    /** The server has to show this session's own transaction and statement, through the same query. */
    @Override
    public void requireVisible(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (rowLockBlockers(statement, serverOf(statement).server(), ATTEMPTS_OF_CHECK) == null) {
                throw new InvisibleWaitsException(
                        "information_schema.INNODB_TRX does not show the current transactions",
                        "let no other program read that table more than five times a second, and let no proxy send"
                                + " queries to another server");
            }
            GuardWaits.of(statement, List.of(0L));
        }
    }

    /** Returns null if the server has not shown its current state. */
    private @Nullable Map<Long, List<LockHolder>> rowLockBlockers(Statement statement, String server, int attempts)
            throws SQLException {
        String mark = "'nemcon waits " + questions.incrementAndGet() + "'";
        statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
        try {
            for (int attempt = 1; attempt <= attempts; attempt++) {
                Map<Long, List<LockHolder>> blockers = currentBlockers(statement, mark, server);
                if (blockers != null) {
                    return blockers;
                }
            }
            return null;
        } finally {
            statement.execute("ROLLBACK");
        }
    }

    /** MySQL's table of lock waits exists without the Performance Schema too, but is always empty then. */
    private ServerWaits serverOf(Statement statement) throws SQLException {
        String started = ConnectionOwners.serverStarted(statement.getConnection());
        try (ResultSet row = statement.executeQuery(
                "SELECT CONCAT(@@hostname, ':', @@port), " + started + ", @@performance_schema")) {
            row.next();
            if (mySql && !row.getBoolean(3)) {
                throw new InvisibleWaitsException(
                        "performance_schema is OFF", "set performance_schema = ON and restart the server");
            }
            return new ServerWaits(row.getString(1) + " " + row.getLong(2), row.getLong(2), Map.of());
        }
    }

    /** Returns null if the server has answered from an earlier state. */
    private @Nullable Map<Long, List<LockHolder>> currentBlockers(Statement statement, String mark, String server)
            throws SQLException {
        Map<Long, List<LockHolder>> blockers = new HashMap<>();
        boolean current = false;
        try (ResultSet rows = statement.executeQuery("SELECT -1, " + AWAIT_TURN
                + " UNION ALL SELECT 0, 0 FROM information_schema.INNODB_TRX"
                + " WHERE trx_mysql_thread_id = CONNECTION_ID() AND LOCATE(QUOTE(" + mark + "), trx_query) > 0"
                + " UNION ALL SELECT r.trx_mysql_thread_id, b.trx_mysql_thread_id" + (mySql ? IN_MYSQL : IN_MARIADB)
                + " WHERE r.trx_mysql_thread_id <> 0 AND b.trx_mysql_thread_id <> 0 LIMIT " + ROWS_MAX)) {
            while (rows.next()) {
                if (rows.getLong(1) == 0) {
                    current = true;
                } else if (rows.getLong(1) > 0) {
                    blockers.computeIfAbsent(rows.getLong(1), first -> new ArrayList<>())
                            .add(new LockHolder.Connection(server, rows.getLong(2)));
                }
            }
        }
        return current ? blockers : null;
    }

    @Override
    public boolean showsGuardWaits(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return GuardWaits.areShown(statement);
        }
    }

    @Override
    public String grant(String user) {
        return "GRANT PROCESS ON *.* TO " + user
                + (mySql ? "; GRANT SELECT ON performance_schema.data_lock_waits TO " + user : "");
    }
}
