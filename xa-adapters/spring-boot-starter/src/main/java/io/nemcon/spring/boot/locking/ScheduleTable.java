package io.nemcon.spring.boot.locking;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.xa.spi.ScheduleDialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code scheduled_once} of one database. It has each job's last committed due time. Immutable.
 *
 * <p>It is the application's table, so its name lacks the prefix {@code nemcon_}: on MariaDB and MySQL the undo log
 * takes such tables for its own, does not guard them, and drops them when it is uninstalled.
 */
record ScheduleTable(DataSource source, ScheduleDialect dialect) {

    /**
     * A job's progress.
     *
     * @param last its last due time; before its first run, the time when it was first seen
     * @param now the time of the database
     */
    record Progress(Instant last, Instant now) {}

    /** Creates the table if it is missing. The thread must have no transaction. */
    static ScheduleTable open(DataSource source) throws SQLException {
        try (Connection connection = OwnStatements.connect(source)) {
            ScheduleDialect dialect =
                    ScheduleDialect.of(connection.getMetaData().getDatabaseProductName());
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                if (!isReadable(connection)) {
                    create(connection, dialect);
                }
            } finally {
                connection.setAutoCommit(autoCommit);
            }
            return new ScheduleTable(source, dialect);
        }
    }

    private static void create(Connection connection, ScheduleDialect dialect) throws SQLException {
        String remedy = "; an administrator has to run " + dialect.create()
                + ", and grant SELECT, INSERT and UPDATE on it to the application's user";
        if (hasRow(connection, dialect.published())) {
            throw new SQLException("scheduled_once is not created, because a publication of all tables would send it"
                    + " to subscribers that lack it" + remedy);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(dialect.create());
        } catch (SQLException failed) {
            if (!isReadable(connection)) { // otherwise another instance has created it at the same time
                throw new SQLException(
                        "scheduled_once can't be created (" + failed.getMessage() + ")" + remedy, failed);
            }
        }
        if (!isReadable(connection)) {
            throw new SQLException("scheduled_once exists, but can't be read" + remedy);
        }
    }

    private static boolean isReadable(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT name, last_due FROM scheduled_once WHERE 1 = 0");
            return true;
        } catch (SQLException missingOrForbidden) {
            return false;
        }
    }

    private static boolean hasRow(Connection connection, @Nullable String query) throws SQLException {
        if (query == null) {
            return false;
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }

    /** Reads a job's progress, and adds its row if it has none. The thread must have no transaction. */
    Progress read(String job) throws SQLException {
        try (Connection connection = OwnStatements.connect(source)) {
            Instant now = now(connection);
            Instant last = last(connection, job);
            if (last == null) {
                insert(connection, job, now);
            }
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return new Progress(last == null ? now : last, now);
        }
    }

    private Instant now(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(dialect.now())) {
            row.next();
            return Instant.ofEpochMilli(row.getLong(1));
        }
    }

    private static @Nullable Instant last(Connection connection, String job) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement("SELECT last_due FROM scheduled_once WHERE name = ?")) {
            select.setString(1, job);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? Instant.ofEpochMilli(row.getLong(1)) : null;
            }
        }
    }

    private static void insert(Connection connection, String job, Instant last) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO scheduled_once (name, last_due) VALUES (?, ?)")) {
            insert.setString(1, job);
            insert.setLong(2, last.toEpochMilli());
            insert.executeUpdate();
        }
    }

    /** Fails if a change of the table would not roll back with the thread's transaction. */
    void requireRollback() throws SQLException {
        try (Connection connection = OwnStatements.connect(source)) {
            requireRollback(connection);
        }
    }

    private void requireRollback(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            throw notEnlisted();
        }
        if (hasRow(connection, dialect.unguarded())) {
            throw new SQLException("the database is in undo mode, but scheduled_once has no undo log, so a run that"
                    + " rolls back would count as done; add the table to undo-tables, or run nemcon undo install"
                    + " --tables scheduled_once");
        }
    }

    private static SQLException notEnlisted() {
        return new SQLException("the data source of scheduled_once takes no part in Nemcon's transactions");
    }

    /** Records a due time in the thread's transaction. Fails unless the job's row is still as it was read. */
    void advance(String job, Instant last, Instant due) throws SQLException {
        try (Connection connection = OwnStatements.connect(source);
                PreparedStatement update = connection.prepareStatement(
                        "UPDATE scheduled_once SET last_due = ? WHERE name = ? AND last_due = ?")) {
            requireRollback(connection);
            update.setLong(1, due.toEpochMilli());
            update.setString(2, job);
            update.setLong(3, last.toEpochMilli());
            if (update.executeUpdate() != 1) {
                throw new SQLException("its row in scheduled_once was changed while it ran for " + due
                        + ", probably by an instance that has taken over; this run is rolled back");
            }
        }
        try (Connection connection = OwnStatements.connect(source)) {
            if (!due.equals(last(connection, job))) { // a pool that is not enlisted has rolled the change back
                throw notEnlisted();
            }
        }
    }
}
