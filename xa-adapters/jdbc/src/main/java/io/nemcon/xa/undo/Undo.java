package io.nemcon.xa.undo;

import io.nemcon.agent.JdbcPasswords;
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

    private final Opening opening;
    private final Capture capture;
    private final List<String> roles;
    private final Consumer<Step> progress;

    /** Whether the connection is lent: then it is not closed, and gets its auto-commit mode back. */
    private final boolean lent;

    private Undo(Opening opening, boolean lent, Capture capture, List<String> roles, Consumer<Step> progress) {
        this.opening = opening;
        this.lent = lent;
        this.capture = capture;
        this.roles = List.copyOf(roles);
        this.progress = progress;
    }

    /** Opens a connection. */
    private interface Opening {
        Connection open() throws SQLException;
    }

    /** A task that needs a connection. */
    private interface Work<T> {
        T with(UndoSchema schema, Connection connection) throws SQLException;
    }

    /** Uses connections of this data source. */
    public static Undo in(DataSource database) {
        return new Undo(database::getConnection, false, Capture.UNDO, List.of(), step -> {});
    }

    /** Uses a connection that a migration tool lends. A transaction that is open on it is committed first. */
    public static Undo over(Connection connection) {
        return new Undo(() -> connection, true, Capture.UNDO, List.of(), step -> {});
    }

    /**
     * Opens connections of its own.
     *
     * @param properties of the driver, including user and password
     */
    public static Undo in(String url, Properties properties) {
        Opening opening = () -> {
            Properties all = new Properties();
            all.putAll(schemaFor(url).driverProperties()); // fails before a driver is looked for
            properties.stringPropertyNames().forEach(name -> all.setProperty(name, properties.getProperty(name)));
            all.putAll(properties);
            return Connecting.connect(Adapters.urlForDriver(url), all);
        };
        return new Undo(opening, false, Capture.UNDO, List.of(), step -> {});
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
     * Opens the undo log's branches as an agent sees them. The caller has to close the result.
     *
     * @throws SQLException if the database does not answer, or has no undo mode
     */
    public static UndoRecovery branches(AdapterSettings settings) throws SQLException {
        DatabaseAdapter adapter = Adapters.forUrl(settings.url());
        if (adapter != null && adapter.open(settings).recoverable() instanceof UndoRecovery recovery) {
            return recovery;
        }
        throw noUndoMode(settings.url());
    }

    private static UndoSchema schemaFor(String url) throws SQLException {
        DatabaseAdapter adapter = Adapters.forUrl(url);
        UndoSchema schema = adapter == null ? null : adapter.undoSchema();
        if (schema == null) {
            throw noUndoMode(url);
        }
        return schema;
    }

    private static SQLException noUndoMode(String url) {
        return new SQLException(
                "undo mode is not supported for the database at " + JdbcPasswords.masked(url)
                        + "; it needs PostgreSQL, MariaDB, MySQL or H2",
                "0A000");
    }

    /** Names the roles that applications connect as. They are granted the rights that capture needs. */
    public Undo grantTo(String... names) {
        return new Undo(opening, lent, capture, List.of(names), progress);
    }

    /** Captures for the redo log only, in a database that prepares transactions itself: no row is guarded. */
    public Undo forRedoAlone() {
        return new Undo(opening, lent, Capture.REDO, roles, progress);
    }

    /** Sets a listener that gets each statement before it runs. */
    public Undo telling(Consumer<Step> before) {
        return new Undo(opening, lent, capture, roles, before);
    }

    /**
     * Captures these tables, in addition to those already captured. Does nothing if all is up to date.
     *
     * @param tables names as users write them, with or without schema
     * @return notes for the DBA, in sentences
     * @throws SQLException if a table can't be guarded; then nothing was changed, and the message says why
     */
    public List<String> install(String... tables) throws SQLException {
        if (tables.length == 0) {
            throw new IllegalArgumentException(
                    "install() needs at least one table name; use installAll() for all" + " tables");
        }
        return with((schema, connection) -> run(connection, schema.install(connection, choice(List.of(tables)))));
    }

    /** Like {@link #install}, for all tables of the database, or of the connection's schema if there are several. */
    public List<String> installAll() throws SQLException {
        return with((schema, connection) -> run(connection, schema.install(connection, choice(List.of()))));
    }

    /**
     * Like {@link #update}, but installs an undo log without tables if there is none. A data source can then be built
     * before migrations have created its tables.
     */
    public List<String> installBase() throws SQLException {
        return with((schema, connection) -> {
            List<String> captured = namesOfCaptured(schema, connection);
            return run(connection, schema.install(connection, new Choice(captured, capture, roles, false)));
        });
    }

    /**
     * Removes what would keep a migration from altering or dropping captured tables. Until {@link #update} restores it,
     * no transaction in undo mode can begin.
     */
    public void makeWay() throws SQLException {
        with((schema, connection) -> run(connection, schema.makeWay(connection)));
    }

    /**
     * Adapts the undo log to changed columns, keys and triggers of captured tables. Run it after a migration. Does
     * nothing if nothing is installed.
     */
    public List<String> update() throws SQLException {
        return with((schema, connection) -> run(connection, updating(schema, connection)));
    }

    /** Returns the script that {@link #install} would run; for all tables if none is named. */
    public Script script(String... tables) throws SQLException {
        return with((schema, connection) -> schema.install(connection, choice(List.of(tables))));
    }

    /** Returns the script that {@link #update} would run. */
    public Script scriptOfUpdate() throws SQLException {
        return with(this::updating);
    }

    /** Returns the script that {@link #uninstall} would run. */
    public Script scriptOfUninstall() throws SQLException {
        return with(UndoSchema::uninstall);
    }

    private Script updating(UndoSchema schema, Connection connection) throws SQLException {
        List<String> tables = namesOfCaptured(schema, connection);
        return tables.isEmpty()
                ? new Script(List.of(), List.of(), List.of())
                : schema.install(connection, choice(tables));
    }

    private List<String> namesOfCaptured(UndoSchema schema, Connection connection) throws SQLException {
        return schema.captured(connection).stream()
                .filter(one -> one.capture() == capture)
                .map(Captured::table)
                .toList();
    }

    /** Returns the differences from the installed state; empty if there are none, or nothing is installed. */
    public List<Difference> verify() throws SQLException {
        return with(UndoSchema::verify);
    }

    /** Returns the captured tables. */
    public List<Captured> tables() throws SQLException {
        return with(UndoSchema::captured);
    }

    /**
     * Removes the undo log.
     *
     * @throws SQLException if a branch is undecided, since its work could not be undone any more
     */
    public void uninstall() throws SQLException {
        with((schema, connection) -> run(connection, schema.uninstall(connection)));
    }

    private Choice choice(List<String> tables) {
        return new Choice(tables, capture, roles);
    }

    private <T> T with(Work<T> work) throws SQLException {
        Connection connection = opening.open();
        boolean committing = connection.getAutoCommit();
        try {
            UndoSchema schema = schemaFor(connection.getMetaData().getURL());
            return work.with(schema, Connecting.committing(connection));
        } finally {
            if (lent) {
                connection.setAutoCommit(committing);
            } else {
                connection.close();
            }
        }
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
        DatabaseMetaData can = connection.getMetaData();
        boolean atOnce = can.supportsDataDefinitionAndDataManipulationTransactions()
                && !can.dataDefinitionCausesTransactionCommit()
                && !can.dataDefinitionIgnoredInTransactions();
        connection.setAutoCommit(!atOnce);
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false); // a function's body may have braces
            for (Step step : script.steps()) {
                progress.accept(step);
                run(statement, step);
            }
            if (atOnce) {
                connection.commit();
            }
            return script.notes();
        } catch (SQLException e) {
            if (atOnce) {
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
