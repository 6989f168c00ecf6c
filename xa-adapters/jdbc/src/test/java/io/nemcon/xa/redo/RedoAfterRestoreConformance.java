package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.Shipping;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.redo.file.RedoFiles;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.UndoSchema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a database which is restored from a backup gets its lost transactions back from the redo log. Subclasses
 * run these tests on each kind of database, by default in undo mode.
 */
abstract class RedoAfterRestoreConformance extends TestBank {

    @TempDir
    Path redoFolder;

    Shipping redoShipping;

    Mode mode() {
        return Mode.UNDO;
    }

    UndoSchema.Capture capture() {
        return UndoSchema.Capture.UNDO;
    }

    /** Returns the JDBC URL with which a database administrator connects. */
    abstract String url();

    abstract void createEmptyDatabase() throws Exception;

    /** Returns the statements that create the tables other than {@code account}. */
    abstract List<String> schemaStatements();

    /** Returns the SQL statements of the test transaction with this sequence number. */
    abstract List<String> transactionStatements(int number);

    /** Returns a query for each table that selects all its rows as text, in a deterministic order. */
    abstract Map<String, String> dumpQueriesByTable();

    /** Takes a backup of the database. */
    abstract void backUp() throws Exception;

    /** Restores the database from the backup. */
    abstract void restore() throws Exception;

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(url())
                .mode(mode())
                .examine(false)
                .maximumPoolSize(2);
    }

    @BeforeEach
    void setUpDatabaseAndShipping() throws Exception {
        createEmptyDatabase();
        executeAsDba(ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
        executeAsDba(schemaStatements().toArray(String[]::new));
        installCaptureTriggers();
        startShipping();
    }

    void installCaptureTriggers() throws SQLException {
        try (Connection owner = DriverManager.getConnection(url())) {
            UndoSchema schema = Adapters.forUrl(url()).undoSchema();
            UndoSchema.Script script = schema.install(owner, new UndoSchema.Choice(List.of(), capture(), List.of()));
            assertThat(script.refusals()).isEmpty();
            try (Statement statement = owner.createStatement()) {
                for (UndoSchema.Step step : script.steps()) {
                    statement.execute(step.sql());
                }
            }
        }
    }

    /** Checks that a data source begins to capture changes on the one connection that it already has. */
    void assertCapturesAfterLateInstallation() throws Exception {
        redoShipping.close();
        createEmptyDatabase();
        executeAsDba(ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
        NemconDataSource running = open(builder("orders").maximumPoolSize(1));
        commitStatements(running, List.of(WITHDRAW_TEN));

        Undo.in(url(), null, null).forRedoAlone().installAll();
        BranchId first = commitStatements(running, List.of("update account set balance = balance + 1 where id = 1"));
        startShipping();

        assertThat(shipToRedoLog()).contains(first);
    }

    private void startShipping() {
        redoShipping = openShipping(url());
    }

    private Shipping openShipping(String url) {
        return RedoShipping.of(new AdapterSettings(
                new ResourceName("orders"),
                url,
                null,
                null,
                Map.of(RedoSettings.PROPERTY_PREFIX + "folder", redoFolder.toString()),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                false));
    }

    @AfterEach
    void closeAll() {
        redoShipping.close();
        closeSources();
    }

    /** Checks that a user with only the privileges listed in docs/operations/redo.md can copy changes to the redo log. */
    void assertShipsWithDocumentedPrivileges(String url, String database) throws Exception {
        String page = Files.readString(Path.of("..", "..", "docs", "operations", "redo.md"));
        String block = page.substring(page.indexOf("```sql", page.indexOf(database + ":")) + 6);
        for (String sql : block.substring(0, block.indexOf("```")).split(";")) {
            if (!sql.isBlank()) {
                executeAsDba(sql.strip().replace(" orders.", " redo_lost."));
            }
        }
        BranchId branch = commitStatements(open("orders"), List.of(WITHDRAW_TEN));
        redoShipping = openShipping(url);

        assertThat(shipToRedoLog()).containsExactly(branch);
    }

    void executeAsDba(String... statements) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url());
                Statement statement = owner.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    List<BranchId> shipToRedoLog() throws Exception {
        List<BranchId> finished = new ArrayList<>();
        Shipping.Copied copied;
        do {
            copied = redoShipping.copy();
            finished.addAll(copied.finished());
        } while (copied.more());
        return finished;
    }

    BranchId commitStatements(NemconDataSource source, List<String> statements) throws SQLException {
        Transaction transaction = transactions.begin();
        for (String sql : statements) {
            execute(source, sql);
        }
        Branch branch = endWorkAndGetBranch(transaction);
        PrepareAnswer vote = branch.prepare();
        assertThat(vote.vote()).as(vote.toString()).isEqualTo(Vote.YES);
        assertThat(branch.commit()).isIn(BranchEnd.COMMITTED, BranchEnd.AWAITING_REDO_COPY);
        branch.release();
        return transaction.id("orders");
    }

    Map<String, List<String>> dumpTables() throws SQLException {
        Map<String, List<String>> rowsByTable = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection(url());
                Statement statement = connection.createStatement()) {
            for (Map.Entry<String, String> table : dumpQueriesByTable().entrySet()) {
                List<String> rows = new ArrayList<>();
                try (ResultSet found = statement.executeQuery(table.getValue())) {
                    while (found.next()) {
                        rows.add(found.getString(1));
                    }
                }
                rowsByTable.put(table.getKey(), rows);
            }
        }
        return rowsByTable;
    }

    List<Redo.Result> replayRedoLog() throws Exception {
        RedoFiles files = RedoFiles.findIn(List.of(redoFolder), null);
        List<Redo.Result> results = new ArrayList<>();
        try (Redo redo = new Redo(DriverManager.getConnection(url()), url())) {
            Redo.Lost missing = redo.findLostBranches(files, new Redo.Choice(0, null));
            List<Redo.Result> dryRunResults = new ArrayList<>();
            redo.replay(files, missing, 0, true, dryRunResults::add);
            redo.replay(files, missing, 0, false, results::add);
            assertThat(results)
                    .extracting(Redo.Result::differences)
                    .isEqualTo(
                            dryRunResults.stream().map(Redo.Result::differences).toList());
            assertThat(redo.findLostBranches(files, new Redo.Choice(0, null)).branches())
                    .hasSize((int) results.stream()
                            .filter(result -> !result.isReplayed())
                            .count());
        }
        return results;
    }

    @Test
    void replayAfterRestoreReproducesLostDataExactly() throws Exception {
        NemconDataSource orders = open("orders");
        for (int i = 1; i <= 5; i++) {
            commitStatements(orders, transactionStatements(i));
        }
        assertThat(shipToRedoLog()).hasSize(5);
        closeSources();
        redoShipping.close();
        backUp();

        orders = open("orders");
        List<BranchId> lost = new ArrayList<>();
        for (int i = 6; i <= 20; i++) {
            lost.add(commitStatements(orders, transactionStatements(i)));
        }
        assertThat(shipToRedoLog()).containsExactlyElementsOf(lost);
        Map<String, List<String>> before = dumpTables();
        closeSources();
        redoShipping.close();
        restore();
        assertThat(dumpTables()).isNotEqualTo(before);

        List<Redo.Result> results = replayRedoLog();

        assertThat(results).flatExtracting(Redo.Result::differences).isEmpty();
        assertThat(results).extracting(result -> result.branch().id()).containsExactlyElementsOf(lost);
        assertThat(dumpTables()).isEqualTo(before);
        assertThat(replayRedoLog()).as("the second time").isEmpty();
        commitStatements(open("orders"), transactionStatements(21));
    }

    /** Nothing shows what was committed between the backup and the first branch of the redo log. */
    @Test
    void redoLogThatBeginsAfterBackupStillCountsAsIncompleteAfterReplay() throws Exception {
        backUp();
        commitStatements(open("orders"), List.of(WITHDRAW_TEN));
        shipToRedoLog();
        closeSources();
        redoShipping.close();
        assertThat(isRedoLogComplete()).isTrue();
        restore();
        assertThat(isRedoLogComplete()).isFalse();

        assertThat(replayRedoLog()).hasSize(1);

        assertThat(isRedoLogComplete()).isFalse();
    }

    private boolean isRedoLogComplete() throws Exception {
        return findLostBranches().complete();
    }

    Redo.Lost findLostBranches() throws Exception {
        try (Redo redo = new Redo(DriverManager.getConnection(url()), url())) {
            return redo.findLostBranches(RedoFiles.findIn(List.of(redoFolder), null), new Redo.Choice(0, null));
        }
    }

    @Test
    void replaySkipsWholeBranchUntilItsChangedRowIsCorrected() throws Exception {
        backUp();
        NemconDataSource orders = open("orders");
        commitStatements(orders, List.of(WITHDRAW_TEN, "update account set balance = balance + 10 where id = 2"));
        shipToRedoLog();
        closeSources();
        redoShipping.close();
        restore();
        executeAsDba("update account set balance = 77 where id = 2");

        List<Redo.Result> results = replayRedoLog();

        assertThat(results).hasSize(1);
        assertThat(results.get(0).differences().toString())
                .containsIgnoringCase(
                        "account id=2: the row has been changed since: balance is '77', the transaction found '100'"
                                + " and left '110'");
        assertThat(dumpTables().get("account").toString()).contains("100", "77");

        purgeCommitMarkers();
        executeAsDba("update account set balance = 100 where id = 2", "delete from log");
        assertThat(replayRedoLog()).as("after a purge").singleElement().matches(Redo.Result::isReplayed);
        assertThat(dumpTables().get("account").toString()).contains("90", "110");

        purgeCommitMarkers();
        assertThat(replayRedoLog()).isEmpty();
        assertThat(findLostBranches().doubts()).isEmpty();
    }

    /** Leaves the undo log as it is when the database has been in use for longer than its retention time. */
    void purgeCommitMarkers() throws SQLException {
        RedoDialect dialect = RedoDialect.of(url());
        executeAsDba(
                "update " + dialect.undoLogTableName("redo") + " set floor = " + (1L << 60),
                "delete from " + dialect.undoLogTableName("branch"));
    }

    @Test
    void dataSourceStartupCheckWorksDuringShippingAndWritesNoRedoFiles() throws Exception {
        shipToRedoLog();

        open(builder("orders").examine(true));

        shipToRedoLog();
        assertThatThrownBy(() -> RedoFiles.findIn(List.of(redoFolder), null)).hasMessageContaining("no redo files");
    }
}
