package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A write to a foreign table is committed with its local transaction, and can be neither prepared nor undone. */
@ParameterizedClass
@EnumSource(value = DatabaseAndMode.class, mode = EnumSource.Mode.MATCH_ALL, names = "POSTGRES_.*")
class ForeignTablesIT {

    private static final String FOREIGN_WRITE = "insert into abroad.history values (1)";

    @Parameter
    private DatabaseAndMode combination;

    private final String remote = TestPostgres.adminUrl("remote", TestPostgres.port());
    private ConformanceDatabase database;
    private Nemcon nemcon;
    private NemconDataSource shop;
    private NemconDataSource stock;

    @BeforeEach
    void start(@TempDir Path folder) throws SQLException {
        TestPostgres.resetDatabase("remote");
        TestPostgres.executeAsSuperuser(
                remote,
                "create table history (id int)",
                "create table item (id int unique deferrable initially deferred)",
                "grant all on item to public");
        database = combination.newDatabase(folder);
        database.reset();
        database.installModeSchema();
        TestPostgres.executeAsSuperuser(
                database.url(),
                "create schema abroad",
                "create extension postgres_fdw schema abroad",
                "create server remote foreign data wrapper postgres_fdw options (host '127.0.0.1', port '"
                        + TestPostgres.port() + "', dbname 'remote')",
                "create user mapping for public server remote options (user 'postgres', password_required 'false')",
                "grant usage on schema abroad to public");
        createForeignTable();
        openApplication(folder);
    }

    private void createForeignTable() throws SQLException {
        TestPostgres.executeAsSuperuser(
                database.url(),
                "create foreign table abroad.history (id int) server remote options (schema_name 'public')",
                "grant all on abroad.history to public");
    }

    private void restartWithoutForeignTables(Path folder) throws SQLException {
        closeApplication();
        TestPostgres.executeAsSuperuser(database.url(), "drop foreign table abroad.history");
        openApplication(folder);
    }

    private void closeApplication() {
        stock.close();
        shop.close();
        nemcon.close();
    }

    private void openApplication(Path folder) throws SQLException {
        nemcon = Nemcon.open(NemconConfig.embedded(folder.resolve("ledger")));
        shop = combination
                .createLogin(database)
                .configure(NemconDataSource.builder(nemcon, "shop"))
                .maximumPoolSize(2)
                .examine(false)
                .build();
        stock = NemconDataSource.builder(nemcon, "stock")
                .url(remote)
                .maximumPoolSize(2)
                .examine(false)
                .build();
    }

    @AfterEach
    void stop() throws SQLException {
        if (stock != null) {
            closeApplication();
        }
        TestPostgres.executeAsSuperuser(database.url(), "drop schema if exists abroad cascade");
        database.reset();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWriteIsNotCommittedIfAnotherDatabaseFails(boolean writtenFirst) throws Exception {
        nemcon.userTransaction().begin();
        if (writtenFirst) {
            PlainSql.execute(shop, FOREIGN_WRITE);
        }
        PlainSql.execute(stock, "insert into item values (1), (1)");
        if (!writtenFirst) {
            PlainSql.execute(shop, FOREIGN_WRITE);
        }

        assertThat(catchThrowable(nemcon.userTransaction()::commit)).isInstanceOf(RollbackException.class);
        assertThat(rows("history")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWriteHasTheOutcomeOfTheOtherDatabase(boolean writtenFirst) throws Exception {
        nemcon.userTransaction().begin();
        if (writtenFirst) {
            PlainSql.execute(shop, FOREIGN_WRITE);
        }
        PlainSql.execute(stock, "insert into item values (1)");
        if (!writtenFirst) {
            PlainSql.execute(shop, FOREIGN_WRITE);
        }
        Throwable failure = catchThrowable(nemcon.userTransaction()::commit);

        assertThat(rows("history")).isEqualTo(failure == null ? "1" : "0");
        assertThat(PlainSql.number(stock, "select count(*) from item")).isEqualTo(failure == null ? 1 : 0);
    }

    @Test
    void aBranchThatCannotDecideDoesNotCommitTheWriteWithItsVote() throws Exception {
        nemcon.userTransaction().begin();
        PlainSql.execute(stock, "insert into item values (1), (1)");
        PlainSql.execute(shop, "set local role none"); // A branch that has changed its role is not the last resource.
        PlainSql.execute(shop, FOREIGN_WRITE);

        assertThat(catchThrowable(nemcon.userTransaction()::commit)).isInstanceOf(RollbackException.class);
        assertThat(rows("history")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read committed", "repeatable read"})
    void aFirstForeignTableThatIsNewerThanTheTransactionIsNoException(String isolation, @TempDir Path folder)
            throws Exception {
        restartWithoutForeignTables(folder);
        nemcon.userTransaction().begin();
        PlainSql.execute(stock, "insert into item values (1), (1)");
        PlainSql.execute(shop, "set transaction isolation level " + isolation, "set local role none", "select 1");
        createForeignTable();
        PlainSql.execute(shop, FOREIGN_WRITE);

        assertThat(catchThrowable(nemcon.userTransaction()::commit)).isInstanceOf(RollbackException.class);
        assertThat(rows("history")).isEqualTo("0");
    }

    @Test
    void aBranchThatBecomesReadOnlyAfterTheWriteDoesNotCommitIt() throws Exception {
        nemcon.userTransaction().begin();
        PlainSql.execute(stock, "insert into item values (1), (1)");
        PlainSql.execute(shop, FOREIGN_WRITE, "set transaction read only");

        assertThat(catchThrowable(nemcon.userTransaction()::commit)).isInstanceOf(RollbackException.class);
        assertThat(rows("history")).isEqualTo("0");
    }

    @Test
    void aWriteInAFunctionIsNotCommittedAsIfItWereARead() throws Exception {
        TestPostgres.executeAsSuperuser(
                database.url(),
                "create function abroad.note() returns int language sql as '" + FOREIGN_WRITE + "; select 1'");
        nemcon.userTransaction().begin();
        PlainSql.execute(stock, "insert into item values (1), (1)");
        assertThat(PlainSql.number(shop, "select abroad.note()")).isOne();

        assertThat(catchThrowable(nemcon.userTransaction()::commit)).isInstanceOf(RollbackException.class);
        assertThat(rows("history")).isEqualTo("0");
    }

    @Test
    void aForeignTableMayBeReadBesideWritesToAnotherDatabase() throws Exception {
        nemcon.userTransaction().begin();
        PlainSql.execute(stock, "insert into item values (1)");
        assertThat(PlainSql.number(shop, "select count(*) from abroad.history")).isZero();
        nemcon.userTransaction().commit();

        assertThat(rows("item")).isEqualTo("1");
    }

    @Test
    void theOnlyDatabaseOfATransactionMayWriteToIt() throws Exception {
        nemcon.userTransaction().begin();
        PlainSql.execute(shop, FOREIGN_WRITE);
        nemcon.userTransaction().commit();

        assertThat(rows("history")).isEqualTo("1");
    }

    private String rows(String table) throws SQLException {
        return TestPostgres.selectValue(remote, "select count(*) from " + table);
    }
}
