package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An H2 database in undo mode, and somebody beside it who takes no part in transactions. */
abstract class UndoneH2 extends TestBank {

    private final String url;
    Connection other;

    UndoneH2(String url) {
        this.url = url;
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(url)
                .user("sa")
                .password("")
                .property(Mode.PROPERTY, "undo")
                .examine(false)
                .maximumPoolSize(4);
    }

    @BeforeEach
    void connect() throws SQLException {
        other = DriverManager.getConnection(url, "sa", "");
        run("drop all objects");
    }

    @AfterEach
    void close() throws SQLException {
        closeSources();
        run("drop all objects");
        other.close();
    }

    // ---- the other one

    final void run(String... script) throws SQLException {
        try (Statement statement = other.createStatement()) {
            for (String sql : script) {
                statement.execute(sql);
            }
        }
    }

    final Script install(String... tables) throws SQLException {
        Script script = new H2UndoSchema().install(other, new Choice(List.of(tables), Capture.UNDO, List.of()));
        assertThat(script.refusals()).isEmpty();
        for (Step step : script.steps()) {
            run(step.sql());
        }
        assertThat(new H2UndoSchema().verify(other)).isEmpty();
        return script;
    }

    final String ask(String query) throws SQLException {
        return String.join("; ", rows(query));
    }

    final List<String> rows(String query) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Statement statement = other.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                StringBuilder row = new StringBuilder();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.append(i == 1 ? "" : ",").append(rows.getString(i));
                }
                found.add(row.toString());
            }
        }
        return found;
    }

    /** All that users have in it, each row with its table, in order. */
    final List<String> everything() throws SQLException {
        List<String> all = new ArrayList<>();
        for (String table : rows(
                "select '\"' || table_schema || '\".\"' || table_name || '\"' from information_schema.tables"
                        + " where upper(table_schema) not in ('INFORMATION_SCHEMA', 'PG_CATALOG', 'NEMCON', 'NEMCON_SETTLED') order by 1")) {
            rows("select * from " + table).forEach(row -> all.add(table + ": " + row));
        }
        all.sort(null);
        return all;
    }

    /** Fails with those rows alone that differ. */
    final void assertAllIsAs(List<String> before) throws SQLException {
        List<String> now = everything();
        List<String> more = new ArrayList<>(now);
        before.forEach(more::remove);
        List<String> fewer = new ArrayList<>(before);
        now.forEach(fewer::remove);
        assertThat(more)
                .as("rows that were not there before, while these are missing: " + fewer)
                .isEmpty();
        assertThat(fewer).as("rows that are missing").isEmpty();
    }

    // ---- transactions

    /** One with a single branch that did this, and has voted. */
    final Branch voted(NemconDataSource source, String... script) throws SQLException {
        Transaction transaction = transactions.begin();
        for (String sql : script) {
            execute(source, sql);
        }
        Branch branch = ending(transaction);
        assertThat(branch.prepare())
                .satisfies(answer ->
                        assertThat(answer.vote()).as(answer.toString()).isEqualTo(Vote.YES));
        return branch;
    }

    static void commit(Branch branch) {
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
    }

    static void undo(Branch branch) {
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
    }
}
