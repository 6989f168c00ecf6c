package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A database that is set up correctly has no risk in any mode. */
class CorrectDatabasesIT {

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    private Path folder;

    private ConformanceDatabase database;
    private ContractLogin login;
    private String url;

    private void createDatabase(DatabaseAndMode combination) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        if (combination.product() == Product.POSTGRES) {
            TestPostgres.executeAsSuperuser(database.url(), "drop schema if exists nemcon_tx cascade");
        }
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        database.installModeSchema();
        login = combination.createLogin(database);
        url = login.url() + (combination == DatabaseAndMode.H2_LOCAL ? ";WRITE_DELAY=0" : "");
    }

    @AfterEach
    void emptyDatabase() throws SQLException {
        root.detachAppender(log);
        database.reset();
        database.shutDown();
    }

    private Nemcon open(String ledger, RiskPolicy policy) {
        return Nemcon.open(NemconConfig.embedded(folder.resolve(ledger)).risks(policy));
    }

    private NemconDataSource orders(Nemcon nemcon) throws SQLException {
        return login.configure(NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2))
                .url(url)
                .build();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "(DERBY|FIREBIRD).*")
    void hasNoRiskAndNoWarning(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        root.addAppender(log);
        try (Nemcon nemcon = open("first", RiskPolicy.REFUSE);
                NemconDataSource orders = orders(nemcon);
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url("jdbc:h2:mem:correct")
                        .build()) {
            PlainSql.execute(stock, "create table if not exists item (id int)");
            nemcon.userTransaction().begin();
            PlainSql.execute(orders, "update account set balance = -1 where id = 1");
            PlainSql.execute(stock, "insert into item values (1)");
            nemcon.userTransaction().commit();

            assertThat(PlainSql.number(orders, "select balance from account where id = 1"))
                    .isEqualTo(-1);
            assertThat(ListedRisks.of(nemcon)).isEmpty();
            assertThat(log.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
        }
    }
}
