package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.innodb.undo.install.InnoDbUndoSchema;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A bank in MariaDB, with an undo log. */
abstract class MariaDbUndoBank extends TestBank {

    static final String DATABASE = "undo_bank";

    static final String PATIENCE = "&sessionVariables=innodb_lock_wait_timeout=3";

    /** Begins a query of the table {@code n}, which has the numbers from 1 to 20 in {@code seq}. */
    static final String TO_20 = "with recursive n (seq) as (select 1 union all select seq + 1 from n where seq < 20) ";

    final UndoSchema schema = new InnoDbUndoSchema();
    final InnoDbUndoLog log = new InnoDbUndoLog(new AdapterSettings(
            new ResourceName("orders"),
            "jdbc:mariadb://localhost/" + DATABASE,
            null,
            null,
            Map.of(),
            AdapterSettings.VERIFY_TIMEOUT,
            AdapterSettings.ANSWER_TIMEOUT,
            false));
    String url;

    @BeforeEach
    void createDatabase() throws Exception {
        url = address("");
        execute("drop database if exists " + DATABASE, "create database " + DATABASE);
        url = address(DATABASE) + PATIENCE;
        execute(ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
    }

    /** The server's port. */
    int port() {
        return TestMariaDb.port();
    }

    final String address(String database) {
        return "jdbc:mariadb://localhost:" + port() + "/" + database + "?user=root";
    }

    @AfterEach
    void close() {
        closeSources();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(url)
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(2);
    }

    /** Tables are made first, then watched. */
    NemconDataSource watched(String... tables) throws SQLException {
        execute(tables);
        install();
        return open("orders");
    }

    Script install(String... tables) throws SQLException {
        try (Connection connection = connect()) {
            Script script = schema.install(connection, new Choice(List.of(tables), Capture.UNDO, List.of()));
            assertThat(script.refusals()).isEmpty();
            run(connection, script);
            return script;
        }
    }

    static void run(Connection connection, Script script) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (Step step : script.steps()) {
                try {
                    statement.execute(step.sql());
                } catch (SQLException e) {
                    throw new SQLException(e.getMessage() + "\nin " + step.sql(), e.getSQLState(), e.getErrorCode(), e);
                }
            }
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    void execute(String... statements) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Runs them on one connection, and expects the last one to be refused; the words. */
    String refused(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int i = 0; i < statements.length - 1; i++) {
                statement.execute(statements[i]);
            }
            assertThatThrownBy(() -> statement.execute(statements[statements.length - 1]))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            error -> assertThat(error.getSQLState()).isEqualTo("40001"));
            return String.valueOf(ask(connection, "show warnings"));
        }
    }

    static String ask(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            return row.next() ? row.getString(row.getMetaData().getColumnCount()) : null;
        }
    }

    /** The first column of the first row, as text. */
    String ask(String query) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                var row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : null;
        }
    }

    /** One transaction with this work, which has voted and waits for its decision. */
    Transaction voted(NemconDataSource source, String... work) throws SQLException {
        Transaction transaction = transactions.begin();
        for (String sql : work) {
            execute(source, sql);
        }
        assertThat(endWorkAndGetBranch(transaction).prepare().vote()).hasToString("YES");
        transaction.branch("orders").release();
        return transaction;
    }

    UndoState undo(Transaction transaction) throws SQLException {
        try (Connection connection = connect()) {
            return log.undo(connection, id(transaction));
        }
    }

    void commit(Transaction transaction) throws SQLException {
        try (Connection connection = connect()) {
            assertThat(log.commit(connection, List.of(id(transaction)))).isEqualTo(1);
        }
    }

    static BranchId id(Transaction transaction) {
        return transaction.id("orders");
    }

    /** Every row of these tables, as text. */
    String all(String... tables) throws SQLException {
        StringBuilder all = new StringBuilder();
        for (String table : tables) {
            all.append(dump(table));
        }
        return all.toString();
    }

    private String dump(String table) throws SQLException {
        StringBuilder rows = new StringBuilder(table);
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                var row = statement.executeQuery("select * from `" + table + "` order by 1, 2")) {
            int columns = row.getMetaData().getColumnCount();
            while (row.next()) {
                rows.append('\n');
                for (int i = 1; i <= columns; i++) {
                    rows.append(row.getString(i)).append(" | ");
                }
            }
        }
        return rows.append('\n').toString();
    }
}
