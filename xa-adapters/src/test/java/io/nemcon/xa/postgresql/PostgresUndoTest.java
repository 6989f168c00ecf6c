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

    String url;

    @BeforeEach
    void createDatabase() throws SQLException {
        TestPostgres.empty(DATABASE);
        url = TestPostgres.url(DATABASE, TestPostgres.port());
        TestPostgres.execute(url, "drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
        TestPostgres.execute(url, ACCOUNTS.toArray(String[]::new));
    }

    @AfterEach
    void closeSourcesAndUninstall() throws SQLException {
        closeSources();
        dba("drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return builder(transactions, registrar, name, url);
    }

    static NemconDataSourceBuilder builder(
            Enlister transactions, RecoveryRegistrar registrar, String name, String url) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(TestPostgres.asOwner(url))
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(4);
    }

    /** Guards these tables; all if none is named. */
    void install(String... tables) throws SQLException {
        new UndoInstallation(url).install(tables);
    }

    String ask(String query) throws SQLException {
        return TestPostgres.ask(url, query);
    }

    void dba(String... statements) throws SQLException {
        TestPostgres.execute(url, statements);
    }

    String balance(int account) throws SQLException {
        return ask("select balance from account where id = " + account);
    }
}
