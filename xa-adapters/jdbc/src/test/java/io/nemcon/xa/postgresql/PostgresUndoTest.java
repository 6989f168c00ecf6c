package io.nemcon.xa.postgresql;

import io.nemcon.client.branch.Enlister;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A bank in PostgreSQL whose branches are undone, not prepared. */
abstract class PostgresUndoTest extends TestBank {

    static final String DATABASE = "undone";

    /** Logs in as the owner of the database and its tables, who is no superuser. */
    String url;

    @BeforeEach
    void createDatabase() throws SQLException {
        TestPostgres.empty(DATABASE);
        url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
        TestPostgres.administer(url, "drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
        TestPostgres.execute(url, ACCOUNTS.toArray(String[]::new));
    }

    @AfterEach
    void closeSourcesAndUninstall() throws SQLException {
        closeSources();
        administer("drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return builder(transactions, registrar, name, url);
    }

    static NemconDataSourceBuilder builder(
            Enlister transactions, RecoveryRegistrar registrar, String name, String url) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(url)
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(4);
    }

    /** Guards these tables; all if none is named. */
    void install(String... tables) throws SQLException {
        new UndoInstallation(url).install(tables);
    }

    /** Guards all tables as the superuser, who alone can create the event triggers that follow schema changes. */
    void installWithEventTriggers() throws SQLException {
        new UndoInstallation(TestPostgres.asAdmin(url)).install();
    }

    String ask(String query) throws SQLException {
        return TestPostgres.ask(url, query);
    }

    /** Runs statements as the owner. */
    void dba(String... statements) throws SQLException {
        TestPostgres.execute(url, statements);
    }

    void administer(String... statements) throws SQLException {
        TestPostgres.administer(url, statements);
    }

    String balance(int account) throws SQLException {
        return ask("select balance from account where id = " + account);
    }
}
