package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risk.Status;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The locks of an embedded ledger are refused while another instance is connected with a ledger of its own. */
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
        database.installModeSchema();
        login = combination.createLogin(database);
    }

    @AfterEach
    void emptyDatabase() throws SQLException {
        if (database != null) {
            database.reset();
            database.shutDown();
        }
    }

    /** An application with one database, whose agent has run its first round. */
    private final class Instance implements AutoCloseable {

        private final Nemcon nemcon;
        private final NemconDataSource orders;

        Instance(String application, String ledger) throws SQLException {
            nemcon = Nemcon.open(NemconConfig.embedded(folder.resolve(ledger)).name(application));
            orders = login.configure(NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2))
                    .build();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> ParticipantAgent.of(nemcon).vitals().stream()
                            .allMatch(vitals -> vitals.work().rounds() > 0));
        }

        void withdraw(boolean locked) throws Exception {
            nemcon.userTransaction().begin();
            try {
                if (locked) {
                    nemcon.userTransaction().lock("account:1");
                }
                PlainSql.execute(orders, "update account set balance = balance - 1 where id = 1");
            } catch (RiskRefusedException refused) {
                nemcon.userTransaction().rollback();
                throw refused;
            }
            nemcon.userTransaction().commit();
        }

        long balance() throws SQLException {
            return PlainSql.number(orders, "select balance from account where id = 1");
        }

        List<Status> listed() {
            return nemcon.risks().list().stream()
                    .filter(risk -> risk.kind() == RiskKind.SHARED_EMBEDDED_LEDGER)
                    .map(Risk::status)
                    .toList();
        }

        @Override
        public void close() {
            orders.close();
            nemcon.close();
        }
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RiskRefusedException.class,
                        refused -> assertThat(refused.risk().key()).isEqualTo("shared-embedded-ledger:orders"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "POSTGRES_LOCAL", "MARIADB_TWO_PHASE", "MYSQL_LOCAL"})
    void secondInstanceGetsNoLockUntilTheFirstHasEnded(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        Instance first = new Instance("shop", "first");
        long before = first.balance();
        first.withdraw(true);
        try (Instance second = new Instance("shop", "second")) {
            try (first) {
                second.withdraw(false);
                assertThat(second.listed()).isEmpty();

                assertRefused(() -> second.withdraw(true));
                assertRefused(() -> second.nemcon.locks().lock("report").tryLock());
                assertRefused(() -> second.nemcon.locks().election("leader").stand(""));
                first.withdraw(true);
            }

            await().ignoreException(RiskRefusedException.class).untilAsserted(() -> second.withdraw(true));
            assertThat(second.listed()).isEmpty();
            assertThat(second.balance()).isEqualTo(before - 4);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "MYSQL_TWO_PHASE"})
    void instanceThatHasTakenNoLockYetIsFoundToo(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Instance first = new Instance("shop", "first");
                Instance second = new Instance("shop", "second")) {
            assertRefused(() -> second.withdraw(true));
            assertRefused(() -> first.withdraw(true));
            assertThat(ParticipantAgent.of(second.nemcon).warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "MYSQL_TWO_PHASE"})
    void applicationsWithDifferentNamesBothTakeLocks(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Instance shop = new Instance("shop", "first");
                Instance payroll = new Instance("payroll", "second")) {
            long before = shop.balance();
            shop.withdraw(true);
            payroll.withdraw(true);

            assertThat(shop.balance()).isEqualTo(before - 2);
            assertThat(payroll.listed()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = "FIREBIRD_TWO_PHASE")
    void serverWithoutSuchSignsIsNotCheckedFromTheFirstLockOn(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        try (Instance only = new Instance("shop", "first")) {
            assertThat(only.listed()).isEmpty();

            only.withdraw(true);

            assertThat(only.listed()).containsExactly(Status.NOT_CHECKED);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "POSTGRES_TWO_PHASE")
    void userWhoMayNotTakeAdvisoryLocksIsNotChecked(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        String privilege = " execute on function pg_try_advisory_lock_shared(int4, int4)";
        TestPostgres.executeAsSuperuser(database.url(), "revoke" + privilege + " from public");
        try (Instance only = new Instance("shop", "first")) {
            only.withdraw(true);

            assertThat(only.listed()).containsExactly(Status.NOT_CHECKED);
        } finally {
            TestPostgres.executeAsSuperuser(database.url(), "grant" + privilege + " to public");
        }
    }
}
