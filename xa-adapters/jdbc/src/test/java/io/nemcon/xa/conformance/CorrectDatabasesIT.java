package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractCase.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A database that is set up correctly has no risk in any mode, until a second embedded ledger uses it. */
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
            TestPostgres.executeAsSuperuser(database.url(), "drop schema if exists nemcon_ledger, nemcon_tx cascade");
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
            assertThat(nemcon.risks().list()).isEmpty();
            assertThat(log.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
        }
    }

    /** In local mode H2 shows a ledger only by its decisions. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"(DERBY|FIREBIRD).*", "H2_LOCAL"})
    void refusesASecondEmbeddedLedgerWithoutDisturbingTheFirst(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Nemcon first = open("first", RiskPolicy.REFUSE);
                NemconDataSource orders = orders(first);
                Nemcon second = open("second", RiskPolicy.REFUSE)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> orders(second))
                        .isInstanceOfSatisfying(RiskRefusedException.class, refused -> assertThat(
                                        refused.risk().kind())
                                .isEqualTo(RiskKind.SHARED_EMBEDDED_LEDGER));
            }
            assertThat(ParticipantAgent.of(second).vitals()).isEmpty();

            first.userTransaction().begin();
            PlainSql.execute(orders, "update account set balance = -1 where id = 1");
            first.userTransaction().commit();
            assertThat(first.risks().list()).isEmpty();
        }
        try (Nemcon restarted = open("first", RiskPolicy.REFUSE);
                NemconDataSource orders = orders(restarted)) {
            assertThat(PlainSql.number(orders, "select balance from account where id = 1"))
                    .isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "H2_TWO_PHASE"})
    void theRemedyForALedgerThatWasGivenUpIsNeededForOneStart(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Nemcon lost = open("lost", RiskPolicy.REFUSE)) {
            orders(lost).close();
        }
        String entry = "shared-embedded-ledger:orders";
        try (Nemcon refused = open("new", RiskPolicy.REFUSE)) {
            assertThatThrownBy(() -> orders(refused)).hasMessageContaining("start once with " + entry);
        }
        NemconConfig config = NemconConfig.embedded(folder.resolve("new")).risks(RiskPolicy.REFUSE);
        try (Nemcon accepting = Nemcon.open(config.acceptedRisks(entry));
                NemconDataSource orders = orders(accepting)) {
            eventually().until(() -> !ParticipantAgent.of(accepting).warnings().isEmpty());
            PlainSql.execute(orders, "update account set balance = -1 where id = 1");
        }
        try (Nemcon later = open("new", RiskPolicy.REFUSE);
                NemconDataSource orders = orders(later)) {
            assertThat(PlainSql.number(orders, "select balance from account where id = 1"))
                    .isEqualTo(-1);
            assertThat(later.risks().list()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = "POSTGRES_TWO_PHASE")
    void theFirstLedgerOnlyReportsALaterOne(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Nemcon first = open("first", RiskPolicy.REFUSE);
                NemconDataSource orders = orders(first);
                Nemcon second = open("second", RiskPolicy.WARN);
                NemconDataSource sameOrders = orders(second)) {
            for (Nemcon nemcon : List.of(first, second)) {
                eventually().untilAsserted(() -> assertThat(nemcon.risks().needingAttention())
                        .extracting(Risk::key)
                        .containsExactly("shared-embedded-ledger:orders"));
            }

            first.userTransaction().begin();
            PlainSql.execute(orders, "update account set balance = -1 where id = 1");
            first.userTransaction().commit();
            assertThat(PlainSql.number(sameOrders, "select balance from account where id = 1"))
                    .isEqualTo(-1);
        }
    }
}
