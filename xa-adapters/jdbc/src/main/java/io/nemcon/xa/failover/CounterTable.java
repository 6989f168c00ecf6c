package io.nemcon.xa.failover;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table of commit counters, in SQL that every database understands. Subclasses add what one kind of database needs.
 * Each writer has a row for its counter and one for the time of its last step. One more holds the database's random id. Immutable.
 */
public class CounterTable {

    /** Implemented by the adapters of databases that have a subclass. */
    public interface Provider {
        /** Returns the name by which JDBC's metadata calls the database. */
        String productName();

        /** @param connection a new one, whose schema is still the default */
        CounterTable counterTable(Connection connection, AdapterSettings settings) throws SQLException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(CounterTable.class);

    protected static final String NAME = "nemcon_counter";

    private static final String CHECK_NAME = "commit counter";

    /** The key of the row that has the id. */
    private static final long ID_KEY = 0;

    private static final long ID_BOUND = 1_000_000_000_000_000L;

    private static final int TIMEOUT_SECONDS = 5;

    /** Beginnings of SQLSTATEs for broken connections, read-only servers, locks that others hold, and time that is over. */
    private static final List<String> NO_ANSWER =
            List.of("08", "25006", "40", "55", "57", "70", "HY008", "HYT", "XCL52");

    private final String name;

    protected CounterTable(String name) {
        this.name = name;
    }

    /** @param connection a new one, whose schema is still the default */
    public static CounterTable of(Connection connection, AdapterSettings settings) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        Optional<Provider> provider = Adapters.all()
                .filter(Provider.class::isInstance)
                .map(Provider.class::cast)
                .filter(adapter -> adapter.productName().equals(product))
                .findFirst();
        return provider.isPresent()
                ? provider.get().counterTable(connection, settings)
                : new CounterTable(OwnTables.qualify(NAME, connection, settings));
    }

    public final String name() {
        return name;
    }

    // ---- what differs between databases

    /** Whether the server may lack commits only for the moment, as a replica or a member of a cluster may. */
    protected boolean mayLag(Connection connection) throws SQLException {
        return false;
    }

    /**
     * Returns what changes when the database may have been replaced. As long as it stays the same, a table that is gone
     * was dropped on purpose.
     */
    protected String incarnation(Connection connection, String server) throws SQLException {
        return server;
    }

    /** See {@link CounterReader#needsStoredId}. */
    public boolean needsStoredId(String previousIdentity, String identity) {
        return false;
    }

    /** See {@link CounterReader#isBelow}. */
    protected boolean isBelow(Connection connection, long number) throws SQLException {
        return false;
    }

    /** Returns false if the catalog shows that there is no table. */
    protected boolean mayExist(Connection connection) throws SQLException {
        return true;
    }

    /** Like {@link #mayExist}, but may also return false for a table that this user has no privileges on. */
    protected boolean isListed(Connection connection) throws SQLException {
        return true;
    }

    /** Whether this refusal of a query means that there is no table, and not that this user may not read it. */
    protected boolean saysMissing(SQLException refusal) {
        return true;
    }

    /**
     * Returns why this user can't create or write the table, as far as that shows without trying; empty if nothing does. The
     * connection is in auto-commit mode.
     */
    protected Optional<String> obstacle(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** Like {@link #obstacle}, but may send statements that fail on purpose, which a driver may log. Changes nothing. */
    protected Optional<String> probe(Connection connection) throws SQLException {
        return obstacle(connection);
    }

    /** Whether {@link #probe} also finds out if this user may create the table. */
    protected boolean probesCreation(Connection connection) throws SQLException {
        return false;
    }

    /** Returns a finding for the doctor unless this user is known to be able to count commits, or need not. */
    public static Optional<Finding> check(Connection connection, AdapterSettings settings) throws SQLException {
        CounterTable table = of(connection, settings);
        connection.setAutoCommit(true);
        if (table.mayLag(connection)) {
            return Optional.empty();
        }
        String fix = table.createAndGrantSql(settings.userInWords());
        boolean probesCreation = table.probesCreation(connection);
        if (!probesCreation && !table.hasId(connection)) {
            return Optional.of(new Finding(
                            CHECK_NAME,
                            Finding.Verdict.SKIPPED,
                            "not tested, because this user does not see the table " + table.name + " yet",
                            "run the doctor again after the first transaction over several databases")
                    .withRisk(RiskKind.UNNOTICED_RESTORE));
        }
        return (probesCreation ? table.probe(connection) : table.tryUpdate(connection))
                .map(why -> Finding.risk(RiskKind.UNNOTICED_RESTORE, CHECK_NAME, table.describeRefusal(why), fix));
    }

    /** Changes no row. */
    private Optional<String> tryUpdate(Connection connection) throws SQLException {
        try {
            execute(connection, "UPDATE " + name + " SET steps = 0 WHERE writer = -1");
            return Optional.empty();
        } catch (SQLException e) {
            if (isNoAnswer(connection, e)) {
                throw e;
            }
            return Optional.of("this user lacks privileges on it");
        }
    }

    final String describeRefusal(String why) {
        return consequence() + ", because the table " + name + " can't be written (" + why + ")";
    }

    protected List<String> createSql() {
        return List.of(
                "CREATE TABLE " + name + " (writer NUMERIC(18) NOT NULL PRIMARY KEY, steps NUMERIC(18) NOT NULL)");
    }

    final String grantSql(String user) {
        return "GRANT SELECT, INSERT, UPDATE, DELETE ON " + name + " TO " + user;
    }

    /** Returns what an administrator has to run so that this user can count commits. */
    final String createAndGrantSql(String user) {
        return String.join("; ", createSql()) + "; " + grantSql(user);
    }

    /** Says what it means that commits are not counted. */
    protected String consequence() {
        return "a restore or a failover that loses commits may go unnoticed";
    }

    /** Limits the wait for a row that another writer holds. Some databases let even readers wait. */
    protected void limitWait(Statement statement) throws SQLException {
        statement.setQueryTimeout(TIMEOUT_SECONDS);
    }

    /** Called first in the transaction of a step. */
    protected void beginStep(Connection connection) throws SQLException {}

    /** Called last in the transaction of a step, and may commit it. */
    protected void endStep(Connection connection) throws SQLException {}

    /** Called after a step. Returns false if it is not known to be on disk. */
    protected boolean force(Connection connection) throws SQLException {
        return false;
    }

    // ---- reading

    /**
     * Returns the rows, or null if this user may not read them. The query runs in a transaction, because a proxy may send
     * others to a replica.
     *
     * @param connection without work of its own
     * @param writer the only row that is wanted beside the id; null for all
     */
    final @Nullable CounterRows read(Connection connection, String server, @Nullable Long writer) throws SQLException {
        if (!mayExist(connection)) {
            return rowsOf(Map.of(), incarnation(connection, server));
        }
        CounterRows rows;
        boolean missing = false;
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            rows = select(connection, server, writer);
        } catch (SQLException e) {
            if (isNoAnswer(connection, e)) {
                throw e;
            }
            rows = null;
            missing = saysMissing(e);
        }
        connection.rollback();
        connection.setAutoCommit(autoCommit);
        return missing ? rowsOf(Map.of(), incarnation(connection, server)) : rows;
    }

    /** @param writer null for all rows */
    private CounterRows select(Connection connection, String server, @Nullable Long writer) throws SQLException {
        Map<Long, Long> steps = new HashMap<>();
        try (Statement statement = connection.createStatement()) {
            limitWait(statement);
            try (ResultSet rows = statement.executeQuery("SELECT writer, steps FROM " + name
                    + (writer == null ? "" : " WHERE writer IN (" + ID_KEY + ", " + writer + ")"))) {
                while (rows.next()) {
                    steps.put(rows.getLong(1), rows.getLong(2));
                }
            }
        }
        return rowsOf(steps, incarnation(connection, server));
    }

    private CounterRows rowsOf(Map<Long, Long> steps, String incarnation) {
        return new CounterRows(name, steps.getOrDefault(ID_KEY, 0L), CounterRows.checksum(incarnation), steps);
    }

    /** Whether the error says nothing of the table or the user's privileges. */
    static boolean isNoAnswer(Connection connection, SQLException e) throws SQLException {
        String state = String.valueOf(e.getSQLState());
        if (e instanceof SQLTransientException
                || ConnectionErrors.isConnectionError(e)
                || NO_ANSWER.stream().anyMatch(state::startsWith)) {
            return true;
        }
        if (!connection.getAutoCommit()) {
            connection.rollback();
        }
        return !connection.isValid(TIMEOUT_SECONDS);
    }

    // ---- writing

    /** Creates the table and its id, unless they are there or another process does so at the same time. */
    final void createIfMissing(Connection connection) throws SQLException {
        if (hasId(connection)) {
            return;
        }
        SQLException refusal = null;
        for (String sql : createSql()) {
            try {
                execute(connection, sql);
            } catch (SQLException e) {
                refusal = refusal == null ? e : refusal;
            }
        }
        try {
            insert(connection, ID_KEY, ThreadLocalRandom.current().nextLong(1, ID_BOUND));
        } catch (SQLException e) {
            if (!hasId(connection)) {
                throw refusal == null ? e : refusal;
            }
        }
    }

    final boolean hasId(Connection connection) throws SQLException {
        CounterRows rows = isListed(connection) ? read(connection, "", ID_KEY) : null;
        return rows != null && rows.database() != 0;
    }

    /** Says whether a step may be made on a server with these rows. */
    interface Guard {
        boolean allows(CounterRows rows) throws SQLException;
    }

    /**
     * Makes a step in one transaction. Returns null if the guard does not allow it.
     *
     * @param connection in auto-commit mode
     * @param wanted the session, the writer and the value
     * @param readsAll whether the guard needs the rows of other writers too
     */
    final CounterWriter.@Nullable Step step(
            Connection connection, String server, Counter wanted, boolean readsAll, Guard guard) throws SQLException {
        List<Counter> written = new ArrayList<>();
        OwnTransaction.run(connection, () -> {
            beginStep(connection);
            CounterRows rows = select(connection, server, readsAll ? null : wanted.writer());
            if (!guard.allows(rows) || rows.database() == 0) {
                return;
            }
            long timeKey = CounterRows.timeKeyOf(wanted.writer());
            long nowMs = System.currentTimeMillis();
            if (!rows.steps().containsKey(wanted.writer())) {
                insert(connection, wanted.writer(), wanted.steps());
                insert(connection, timeKey, nowMs);
            } else {
                raise(connection, wanted.writer(), wanted.steps());
                execute(connection, "UPDATE " + name + " SET steps = " + nowMs + " WHERE writer = " + timeKey);
            }
            endStep(connection);
            written.add(new Counter(
                    wanted.session(), rows.table(), rows.database(), rows.server(), wanted.writer(), wanted.steps()));
        });
        return written.isEmpty() ? null : new CounterWriter.Step(written.get(0), force(connection), null);
    }

    /**
     * See {@link CounterReader#repeat}. If the server refuses, the step stays missing, which the caller reports.
     *
     * @param connection without a transaction
     */
    final void repeat(Connection connection, String server, RepeatableStep lost) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try {
            if (lost.proof().holds(connection)) {
                step(connection, server, lost.counter(), true, lost::isNextIn);
            }
        } catch (SQLException e) {
            if (isNoAnswer(connection, e)) {
                throw e;
            }
            LOG.warn(
                    "a step in {} that the server has lost could not be repeated: {}",
                    name,
                    JdbcPasswords.masked(e.toString()));
        }
        connection.setAutoCommit(autoCommit);
    }

    private void insert(Connection connection, long writer, long steps) throws SQLException {
        execute(connection, "INSERT INTO " + name + " (writer, steps) VALUES (" + writer + ", " + steps + ")");
    }

    /** Never lowers the row, because an earlier step that got no answer may still arrive. */
    private void raise(Connection connection, long writer, long steps) throws SQLException {
        String sql = "UPDATE " + name + " SET steps = " + steps + " WHERE writer = " + writer + " AND steps < " + steps;
        if (execute(connection, sql) != 1) {
            throw new SQLException("the row of this process in " + name + " has changed during its step", "40001");
        }
    }

    final void delete(Connection connection, List<Long> writers) throws SQLException {
        OwnTransaction.run(connection, () -> {
            beginStep(connection);
            for (long writer : writers) {
                execute(
                        connection,
                        "DELETE FROM " + name + " WHERE writer IN (" + writer + ", " + CounterRows.timeKeyOf(writer)
                                + ")");
            }
        });
    }

    private int execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            limitWait(statement);
            return statement.executeUpdate(sql);
        }
    }
}
