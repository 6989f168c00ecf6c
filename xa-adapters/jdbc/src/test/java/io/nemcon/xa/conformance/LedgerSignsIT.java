package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risk.Status;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With the policy {@code warn}, embedded ledgers find each other without any commit, or say that they cannot. */
class LedgerSignsIT {

    @TempDir
    private Path folder;

    private ConformanceDatabase database;
    private ContractLogin login;

    private void createDatabase(DatabaseAndMode combination) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        login = combination.createLogin(database);
    }

    @AfterEach
    void emptyDatabase() throws SQLException {
        if (database != null) {
            database.reset();
            database.shutDown();
        }
    }

    private Nemcon open(String ledger) {
        return Nemcon.open(NemconConfig.embedded(folder.resolve(ledger)));
    }

    private NemconDataSource orders(Nemcon nemcon) throws SQLException {
        return login.configure(NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2))
                .build();
    }

    private static void read(Nemcon nemcon, NemconDataSource orders) throws Exception {
        nemcon.userTransaction().begin();
        PlainSql.number(orders, "select count(*) from account");
        nemcon.userTransaction().rollback();
    }

    private static List<Risk> listedAfterTheFirstCheck(Nemcon nemcon) {
        await().atMost(Duration.ofMinutes(1)).until(() -> ParticipantAgent.of(nemcon).vitals().stream()
                .allMatch(vitals -> vitals.work().rounds() > 0));
        return nemcon.risks().list().stream()
                .filter(risk -> risk.kind() == RiskKind.SHARED_EMBEDDED_LEDGER)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB_LOCAL", "MYSQL_LOCAL", "H2_LOCAL"})
    void aSecondLedgerIsFoundAndTheFirstAloneHasNoRisk(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Nemcon first = open("first");
                NemconDataSource orders = orders(first)) {
            read(first, orders);
            assertThat(listedAfterTheFirstCheck(first)).isEmpty();

            try (Nemcon second = open("second");
                    NemconDataSource sameOrders = orders(second)) {
                read(second, sameOrders);

                await().atMost(Duration.ofSeconds(40)).untilAsserted(() -> assertThat(listedAfterTheFirstCheck(second))
                        .extracting(Risk::status)
                        .containsExactly(Status.OPEN));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DERBY_LOCAL", "DERBY_TWO_PHASE", "FIREBIRD_TWO_PHASE"})
    void aDatabaseWithoutAnAdapterIsNotChecked(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Nemcon nemcon = open("first");
                NemconDataSource orders = orders(nemcon)) {
            read(nemcon, orders);

            assertThat(listedAfterTheFirstCheck(nemcon))
                    .extracting(Risk::status)
                    .containsExactly(Status.NOT_CHECKED);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "UNDO"})
    void aUserOfH2WhoMayNotCreateTheConstantIsNotChecked(Mode mode) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("orders");
        try (Connection admin = DriverManager.getConnection(url, "sa", "")) {
            ContractCase.createAccounts(admin);
            ContractCase.execute(admin, "create user clerk password 'secret'");
            ContractCase.execute(admin, "grant all on account to clerk");
            if (mode == Mode.UNDO) {
                Undo.in(url, "sa", "").grantTo("clerk").installAll();
            }
            try (Nemcon nemcon = open("first");
                    NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                            .url(url)
                            .user("clerk")
                            .password("secret")
                            .mode(mode)
                            .examine(false)
                            .build()) {
                read(nemcon, orders);

                assertThat(listedAfterTheFirstCheck(nemcon))
                        .extracting(Risk::status)
                        .containsExactly(Status.NOT_CHECKED);
            }
        }
    }
}
