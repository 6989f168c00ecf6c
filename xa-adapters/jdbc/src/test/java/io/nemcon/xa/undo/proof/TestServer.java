package io.nemcon.xa.undo.proof;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/** A real database server of one kind, with databases that a test makes and forgets. */
interface TestServer {

    ProofDialect dialect();

    /** Makes a database anew. */
    void make(String database) throws SQLException;

    String url(String database);

    /** A plain connection of whoever owns the tables, in auto-commit mode. */
    default Connection connect(String database) throws SQLException {
        return connect(database, new Properties());
    }

    Connection connect(String database, Properties more) throws SQLException;

    /** Sets the url, and user and password if there are any. */
    NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String database);

    /** Driver properties that make a session give up soon when it has to wait for a row. */
    Map<String, String> impatience();

    /** A plain connection that gives up soon. */
    default Connection impatient(String database) throws SQLException {
        Properties properties = new Properties();
        properties.putAll(impatience());
        return connect(database, properties);
    }

    // ---- the undo log

    /** Where the images are of the only guarded table, {@code account}. */
    String images();

    /** What takes the triggers of a table away, as a DBA would. */
    List<String> withoutTriggers(String database, String table) throws SQLException;

    /** Somebody writes where no trigger is, and then the installation is fixed. */
    default void writePastTriggers(String database, String table, String sql) throws SQLException {
        List<String> statements = new ArrayList<>(withoutTriggers(database, table));
        statements.add(sql);
        execute(database, statements.toArray(String[]::new));
        install(database);
    }

    default UndoSchema undoSchema(String database) {
        return Objects.requireNonNull(
                Objects.requireNonNull(Adapters.forUrl(url(database))).undoSchema());
    }

    /** As {@code nemcon undo install} does. Fails with the words of whatever is refused. */
    default void install(String database, String... tables) throws SQLException {
        try (Connection connection = connect(database)) {
            install(connection, database, List.of(tables), List.of());
        }
    }

    /** The same through the connection of another installer, who lets these roles take part. */
    default void install(Connection connection, String database, List<String> tables, List<String> grantTo)
            throws SQLException {
        Script script = undoSchema(database).install(connection, new Choice(tables, Capture.UNDO, grantTo));
        if (!script.refusals().isEmpty()) {
            throw new SQLException("refused: "
                    + script.refusals().stream()
                            .map(UndoSchema.Difference::sentence)
                            .toList());
        }
        for (Step step : script.steps()) {
            run(connection, step.sql());
        }
    }

    static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new SQLException(e.getMessage() + "\n  in: " + sql, e.getSQLState(), e.getErrorCode(), e);
        }
    }

    default void execute(String database, String... statements) throws SQLException {
        try (Connection connection = connect(database)) {
            for (String sql : statements) {
                run(connection, sql);
            }
        }
    }

    /** Every row of an answer, its columns with a comma between them. */
    default List<String> ask(String database, String query) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> all = new ArrayList<>();
            while (rows.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(rows.getString(i));
                }
                all.add(String.join(",", row.stream().map(String::valueOf).toList()));
            }
            return all;
        }
    }
}
