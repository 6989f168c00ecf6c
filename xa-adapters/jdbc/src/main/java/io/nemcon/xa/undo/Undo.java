package io.nemcon.xa.undo;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.redo.internal.CaptureStatus;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Captured;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Installs, checks and removes the undo log of one database, as the command {@code nemcon undo} does; for tests and
 * migrations. Its connections have to be those of the tables' owner. Immutable, and thread-safe if its data source is.
 *
 * <pre>{@code
 * Undo.in(migrations).grantTo("app").install("accounts", "orders");
 * }</pre>
 */
public final class Undo {

    private final ConnectionOpener opener;
    private final Capture capture;
    private final List<String> roles;
    private final Consumer<Step> stepListener;

    /** Whether the connection belongs to the caller. If so, it is not closed, and its auto-commit mode is restored. */
    private final boolean connectionBorrowed;

    private Undo(
            ConnectionOpener opener,
            boolean connectionBorrowed,
            Capture capture,
            List<String> roles,
            Consumer<Step> stepListener) {
        this.opener = opener;
        this.connectionBorrowed = connectionBorrowed;
        this.capture = capture;
        this.roles = List.copyOf(roles);
        this.stepListener = stepListener;
    }

    private interface ConnectionOpener {
        Connection open() throws SQLException;
    }

    /** A task that needs a connection. */
    private interface SchemaTask<T> {
        T apply(UndoSchema schema, Connection connection) throws SQLException;
    }

    /** Uses connections of this data source. */
    public static Undo in(DataSource database) {
        return new Undo(database::getConnection, false, Capture.UNDO, List.of(), step -> {});
    }

    /**
     * Uses the caller's connection, such as that of a migration tool, and leaves it open. An open transaction on it is
     * committed first.
     */
    public static Undo over(Connection connection) {
        return new Undo(() -> connection, true, Capture.UNDO, List.of(), step -> {});
    }

    /**
     * Opens its own connections to this URL.
     *
     * @param properties the driver's properties, including user and password
     */
    public static Undo in(String url, Properties properties) {
        ConnectionOpener opener = () -> {
            Properties all = new Properties();
            // An unsupported URL fails here, before a driver is looked up.
            all.putAll(schemaFor(url).driverProperties());
            properties.stringPropertyNames().forEach(name -> all.setProperty(name, properties.getProperty(name)));
            all.putAll(properties);
            return Connecting.connect(Adapters.urlForDriver(url), all);
        };
        return new Undo(opener, false, Capture.UNDO, List.of(), step -> {});
    }

    /** Opens connections of its own. User and password may be in the URL. */
    public static Undo in(String url, @Nullable String user, @Nullable String password) {
        Properties login = new Properties();
        if (user != null) {
            login.setProperty("user", user);
        }
        if (password != null) {
            login.setProperty("password", password);
        }
        return in(url, login);
    }

    /**
     * Opens a recovery agent's view of the branches in the undo log. The caller has to close the result.
     *
     * @throws SQLException if the database is unreachable, or does not support undo mode
     */
    public static UndoRecovery branches(AdapterSettings settings) throws SQLException {
        DatabaseAdapter adapter = Adapters.forUrl(settings.url());
        if (adapter != null && adapter.open(settings).recoverable() instanceof UndoRecovery recovery) {
            return recovery;
        }
        throw undoModeUnsupported(settings.url());
    }

    private static UndoSchema schemaFor(String url) throws SQLException {
        DatabaseAdapter adapter = Adapters.forUrl(url);
        UndoSchema schema = adapter == null ? null : adapter.undoSchema();
        if (schema == null) {
            throw undoModeUnsupported(url);
        }
        return schema;
    }

    private static SQLException undoModeUnsupported(String url) {
        return new SQLException(
                "undo mode is not supported for the database at " + JdbcPasswords.masked(url)
                        + "; it needs PostgreSQL, MariaDB, MySQL or H2",
                "0A000");
    }

    /**
     * Names the roles that applications connect as. They are granted the privileges needed to record changes in the
     * undo log.
     */
    public Undo grantTo(String... names) {
        return new Undo(opener, connectionBorrowed, capture, List.of(names), stepListener);
    }

    /**
     * Records changes only for the redo log, in a database that uses two-phase commit. The triggers then block no other
     * writers. An installation that changes something takes five seconds more, until running applications have found it.
     */
    public Undo forRedoAlone() {
        return new Undo(opener, connectionBorrowed, Capture.REDO, roles, stepListener);
    }

    /** Sets a listener that gets each statement before it runs. */
    public Undo telling(Consumer<Step> listener) {
        return new Undo(opener, connectionBorrowed, capture, roles, listener);
    }

    /**
     * Installs the undo log's triggers on these tables, in addition to the tables that already have them. Does nothing
     * if everything is up to date.
     *
     * @param tables table names, with or without schema
     * @return notes for the DBA
     * @throws SQLException if a table cannot be guarded; then nothing was changed, and the message says why
     */
    public List<String> install(String... tables) throws SQLException {
        if (tables.length == 0) {
            throw new IllegalArgumentException(
                    "install() needs at least one table name; use installAll() for all" + " tables");
        }
        return withConnection((schema, connection) ->
                install(connection, schema.install(connection, installOptions(List.of(tables)))));
    }

    /** Like {@link #install}, for all tables of the database, or of the connection's schema if there are several. */
    public List<String> installAll() throws SQLException {
        return withConnection(
                (schema, connection) -> install(connection, schema.install(connection, installOptions(List.of()))));
    }

    /**
     * Like {@link #update}, but installs an undo log without tables if there is none. A data source can then be built
     * before migrations have created its tables.
     */
    public List<String> installBase() throws SQLException {
        return withConnection((schema, connection) -> {
            List<String> captured = capturedTableNames(schema, connection);
            return install(connection, schema.install(connection, new Choice(captured, capture, roles, false)));
        });
    }

    /**
     * Prepares for a migration by dropping the objects, such as views, that would prevent it from altering or dropping
     * captured tables. Call {@link #update} afterwards to restore them. On PostgreSQL no transaction in undo mode can
     * begin until then.
     */
    public void makeWay() throws SQLException {
        withConnection((schema, connection) -> run(connection, schema.makeWay(connection)));
    }

    /**
     * Adapts the undo log to changed columns, keys and triggers of captured tables. Run it after a migration. Does
     * nothing if nothing is installed.
     */
    public List<String> update() throws SQLException {
        return withConnection((schema, connection) -> install(connection, buildUpdateScript(schema, connection)));
    }

    /** Returns the script that {@link #install} would run; for all tables if none is named. */
    public Script script(String... tables) throws SQLException {
        return withConnection((schema, connection) -> schema.install(connection, installOptions(List.of(tables))));
    }

    /** Returns the script that {@link #update} would run. */
    public Script scriptOfUpdate() throws SQLException {
        return withConnection(this::buildUpdateScript);
    }

    /** Returns the script that {@link #uninstall} would run. */
    public Script scriptOfUninstall() throws SQLException {
        return withConnection(UndoSchema::uninstall);
    }

    private Script buildUpdateScript(UndoSchema schema, Connection connection) throws SQLException {
        List<String> tables = capturedTableNames(schema, connection);
        return tables.isEmpty()
                ? new Script(List.of(), List.of(), List.of())
                : schema.install(connection, installOptions(tables));
    }

    private List<String> capturedTableNames(UndoSchema schema, Connection connection) throws SQLException {
        return schema.captured(connection).stream()
                .filter(one -> one.capture() == capture)
                .map(Captured::table)
                .toList();
    }

    /**
     * Returns the differences from the installed state; empty if there are none. A missing undo log counts as a
     * difference.
     */
    public List<Difference> verify() throws SQLException {
        return withConnection(UndoSchema::verify);
    }

    /** Returns the tables whose changes the undo log records. */
    public List<Captured> tables() throws SQLException {
        return withConnection(UndoSchema::captured);
    }

    /**
     * Removes the undo log.
     *
     * @throws SQLException if a branch is undecided, since its work could not be undone any more
     */
    public void uninstall() throws SQLException {
        withConnection((schema, connection) -> run(connection, schema.uninstall(connection)));
    }

    private Choice installOptions(List<String> tables) {
        return new Choice(tables, capture, roles);
    }

    private <T> T withConnection(SchemaTask<T> task) throws SQLException {
        Connection connection = opener.open();
        boolean autoCommit = connection.getAutoCommit();
        try {
            UndoSchema schema = schemaFor(connection.getMetaData().getURL());
            return task.apply(schema, Connecting.committing(connection));
        } finally {
            if (connectionBorrowed) {
                connection.setAutoCommit(autoCommit);
            } else {
                connection.close();
            }
        }
    }

    private List<String> install(Connection connection, Script script) throws SQLException {
        List<String> notes = run(connection, script);
        if (capture == Capture.REDO && !script.steps().isEmpty()) {
            CaptureStatus.awaitNewAnswers();
        }
        return notes;
    }

    /**
     * Runs the script: in one transaction if the database can roll back DDL. Elsewhere a script that has failed can be
     * run again.
     */
    private List<String> run(Connection connection, Script script) throws SQLException {
        if (!script.refusals().isEmpty()) {
            throw new SQLException(
                    "nothing was changed: "
                            + script.refusals().stream()
                                    .map(Difference::sentence)
                                    .collect(Collectors.joining("; ")),
                    "0A000");
        }
        DatabaseMetaData metaData = connection.getMetaData();
        boolean transactionalDdl = metaData.supportsDataDefinitionAndDataManipulationTransactions()
                && !metaData.dataDefinitionCausesTransactionCommit()
                && !metaData.dataDefinitionIgnoredInTransactions();
        connection.setAutoCommit(!transactionalDdl);
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false); // A function's body may contain braces.
            for (Step step : script.steps()) {
                stepListener.accept(step);
                run(statement, step);
            }
            if (transactionalDdl) {
                connection.commit();
            }
            return script.notes();
        } catch (SQLException e) {
            if (transactionalDdl) {
                connection.rollback();
            }
            throw e;
        } finally {
            connection.setAutoCommit(true);
        }
    }

    private static void run(Statement statement, Step step) throws SQLException {
        try {
            statement.execute(step.sql());
        } catch (SQLException e) {
            String first = step.sql().strip().lines().findFirst().orElse("");
            throw new SQLException(
                    e.getMessage() + "; the statement that failed: " + first, e.getSQLState(), e.getErrorCode(), e);
        }
    }
}
