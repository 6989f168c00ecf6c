package io.nemcon.xa.innodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.mysql.cj.jdbc.MysqlXADataSource;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.MySqlXaDataSource;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.twophase.BranchXid;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What is checked before a MySQL database may take part. */
class MySqlAdapterIT {

    private static NemconDataSourceBuilder builder(String url) {
        return builder(url, new FakeRegistrar());
    }

    private static NemconDataSourceBuilder builder(String url, FakeRegistrar registrar) {
        return NemconDataSource.builder(new FakeTransactions(), registrar, "orders")
                .url(url)
                .user(TestMySql.USER)
                .password(TestMySql.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"jdbc:mysql:loadbalance://127.0.0.1:1/orders", "jdbc:mysql:replication://127.0.0.1:1/orders"})
    void refusesAUrlThatLetsTheDriverChooseTheServer(String url) {
        assertThatThrownBy(() -> builder(url).build())
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll("resource orders", "lets the driver choose the server");
    }

    private static BranchId branch(Random random) {
        String gtrid = "7ff70d4f8dd80001000000010000000000000007%016x".formatted(1 + random.nextInt(1_000_000));
        BranchId branch = BranchId.parse(gtrid + "-cea6b13840ee1f1d00000001");
        return random.nextBoolean() ? branch : branch.decidedElsewhere();
    }

    @Nested
    class WithServer {

        private String url;

        @BeforeEach
        void createDatabase() throws SQLException {
            TestMySql.resetDatabase("checks");
            url = TestMySql.url("checks", TestMySql.port());
        }

        @ParameterizedTest
        @CsvSource(
                delimiter = '|',
                quoteCharacter = '"',
                value = {
                    "xa_detach_on_prepare | OFF | ON | SET PERSIST xa_detach_on_prepare = ON",
                    "read_only | ON | OFF | point the URL at the primary",
                    "default_storage_engine | MyISAM | InnoDB | default_storage_engine = 'InnoDB'"
                })
        void refusesAnUnsafeSettingAndNamesTheRemedy(String variable, String unsafe, String safe, String remedy)
                throws SQLException {
            TestMySql.execute("set global " + variable + " = " + unsafe);
            try {
                assertThatThrownBy(() -> builder(url).build()).hasMessageContaining(remedy);
            } finally {
                TestMySql.execute("set global " + variable + " = " + safe);
            }
        }

        /** With plain XIDs the server rolls most of them back: see {@code MySqlXids}. */
        @Test
        void preparedBranchesOfBothFormatsSurviveACrash() throws Exception {
            TestMySql.execute("create table checks.item (id int primary key)");
            MysqlXADataSource driver = new MysqlXADataSource();
            driver.setUrl(url);
            XADataSource source = new MySqlXaDataSource(driver);
            List<BranchId> prepared = new ArrayList<>();
            Random random = new Random(1);
            XAConnection before = source.getXAConnection(TestMySql.USER, TestMySql.PASSWORD);
            Statement statement = before.getConnection().createStatement();
            for (int i = 1; i <= 60; i++) {
                BranchId branch = branch(random);
                Xid xid = new BranchXid(branch);
                before.getXAResource().start(xid, XAResource.TMNOFLAGS);
                statement.execute("insert into item values (" + i + ")");
                before.getXAResource().end(xid, XAResource.TMSUCCESS);
                before.getXAResource().prepare(xid);
                if (i % 4 == 0) {
                    prepared.add(branch);
                } else {
                    before.getXAResource().commit(xid, false);
                }
            }
            before.close();

            TestMySql.crash();

            XAConnection after = source.getXAConnection(TestMySql.USER, TestMySql.PASSWORD);
            List<BranchId> found = new ArrayList<>();
            for (Xid xid : after.getXAResource().recover(XAResource.TMSTARTRSCAN)) {
                found.add(
                        BranchId.fromBytes(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier()));
                after.getXAResource().rollback(xid);
            }
            after.close();
            assertThat(prepared.stream().map(BranchId::formatId).distinct()).hasSize(2);
            assertThat(found).containsExactlyInAnyOrderElementsOf(prepared);
        }

        /** Leaves a branch and its commit marker as the XADataSource of release cc0032a did. */
        @Test
        void recoversABranchThatTheLastReleaseLeftPrepared() throws Exception {
            BranchId branch = branch(new Random(2));
            TestMySql.execute(
                    "create table checks.nemcon_witness (branch VARCHAR(96) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT"
                            + " NULL, prepared_at NUMERIC(18) NOT NULL)",
                    "insert into checks.nemcon_witness values ('horizon', 'C', 0), ('table', 'C', 4711)");
            MysqlXADataSource driver = new MysqlXADataSource();
            driver.setUrl(url);
            XAConnection released = new MySqlXaDataSource(driver).getXAConnection(TestMySql.USER, TestMySql.PASSWORD);
            Xid xid = new BranchXid(branch);
            released.getXAResource().start(xid, XAResource.TMNOFLAGS);
            try (Statement statement = released.getConnection().createStatement()) {
                statement.execute("insert into nemcon_witness values ('" + branch + "', 'C', 1700000000000)");
            }
            released.getXAResource().end(xid, XAResource.TMSUCCESS);
            released.getXAResource().prepare(xid);
            released.close();
            FakeRegistrar registrar = new FakeRegistrar();

            try (NemconDataSource orders = builder(url, registrar).build()) {
                RecoverableResource agent = registrar.resource(orders.name().value());
                List<Listed> prepared = agent.prepared();

                assertThat(prepared).extracting(Listed::branch).containsExactly(branch);
                assertThat(agent.commit(prepared.get(0))).isEmpty();
                assertThat(agent.ask(branch, new Witness("4711/1700000000000"))).isEqualTo(Testimony.COMMITTED);
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"", "&allowMultiQueries=true"})
        void aCommitThatAReadOnlyServerRefusesEndsAsARollback(String options) throws SQLException {
            TestMySql.execute("create table checks.item (id int primary key)");
            FakeTransactions transactions = new FakeTransactions();
            try (NemconDataSource orders = NemconDataSource.builder(transactions, new FakeRegistrar(), "orders")
                    .url(url + options)
                    .user(TestMySql.USER)
                    .password(TestMySql.PASSWORD)
                    .examine(false)
                    .build()) {
                transactions.begin();
                try (Connection connection = orders.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("insert into item values (1)");
                }
                TestMySql.execute("set global read_only = on");

                OnePhaseEnd end = transactions.commitOnePhase();

                assertThat(end.ended()).as(end.why()).isEqualTo(Ended.ROLLED_BACK);
                assertThat(end.why()).contains("error 1290");
                assertThat(TestMySql.selectValue("select count(*) from checks.item"))
                        .isEqualTo("0");
            } finally {
                TestMySql.execute("set global read_only = off");
            }
        }

        @Test
        void theDoctorAsksAReplicationGroupToApplyItsBacklogBeforeANewPrimaryServes() throws SQLException {
            TestMySql.execute("install plugin group_replication soname 'group_replication.so'");
            try {
                TestMySql.execute("set global group_replication_consistency = 'EVENTUAL'");
                assertThat(doctorsFindings()).as("without a group").doesNotContain("group_replication");

                TestMySql.execute("set global group_replication_group_name = '" + UUID.randomUUID() + "'");
                assertThat(doctorsFindings()).contains("group_replication_consistency = 'BEFORE_ON_PRIMARY_FAILOVER'");

                TestMySql.execute("set global group_replication_consistency = 'BEFORE_ON_PRIMARY_FAILOVER'");
                assertThat(doctorsFindings()).doesNotContain("group_replication");
            } finally {
                TestMySql.execute(
                        "set global group_replication_consistency = default", "uninstall plugin group_replication");
            }
        }

        private String doctorsFindings() {
            return new MySqlAdapter()
                    .examinee(settings(url, TestMySql.USER))
                    .facts()
                    .findings()
                    .toString();
        }

        @Test
        void aMarkerTableThatCannotBeCreatedDuringASwitchoverIsCreatedAfterwards() throws SQLException {
            FakeTransactions transactions = new FakeTransactions();
            try (NemconDataSource orders = NemconDataSource.builder(transactions, new FakeRegistrar(), "orders")
                    .url(url)
                    .user(TestMySql.USER)
                    .password(TestMySql.PASSWORD)
                    .build()) {
                FakeTransactions.Transaction transaction = transactions.begin();
                TestMySql.execute("set global read_only = on");
                try {
                    assertThatThrownBy(orders::getConnection).hasMessageContaining("read-only");
                } finally {
                    TestMySql.execute("set global read_only = off");
                }

                try (Connection connection = orders.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("do 0");
                }

                Branch branch = transaction.branch("orders");
                assertThat(branch.prepare().witness().isPresent()).isTrue();
                branch.rollback();
                branch.release();
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"utf8mb4", "latin1"})
        void deletesOldMarkersWithAFewStatementsBesideAPreparedBranch(String characterSet) throws Exception {
            TestMySql.execute("alter database checks character set " + characterSet);
            Random random = new Random(3);
            List<BranchId> old =
                    Stream.generate(() -> branch(random)).limit(1_000).toList();
            FakeTransactions transactions = new FakeTransactions();
            FakeRegistrar registrar = new FakeRegistrar();
            try (NemconDataSource orders = NemconDataSource.builder(transactions, registrar, "orders")
                    .url(url + "&sessionVariables=sql_safe_updates=1")
                    .user(TestMySql.USER)
                    .password(TestMySql.PASSWORD)
                    .build()) {
                FakeTransactions.Transaction transaction = transactions.begin();
                try (Connection connection = orders.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("do 0");
                }
                Branch prepared = transaction.branch("orders");
                assertThat(prepared.prepare().witness().isPresent()).isTrue();
                TestMySql.execute(old.stream()
                        .map(branch -> "('" + branch + "', 'C', 1)")
                        .collect(Collectors.joining(", ", "insert ignore into checks.nemcon_witness values ", "")));
                long before = statementsSoFar();

                try {
                    registrar.resource("orders").removeWitnesses(FakeTransactions.GROUP, old);
                    assertThat(statementsSoFar() - before).isLessThan(100);
                } finally {
                    prepared.rollback();
                    prepared.release();
                }

                assertThat(TestMySql.selectValue(
                                "select group_concat(branch order by branch) from checks.nemcon_witness"))
                        .isEqualTo("horizon,table");
            }
        }

        private static long statementsSoFar() throws SQLException {
            return Long.parseLong(TestMySql.selectValue(
                    "select variable_value from performance_schema.global_status where variable_name = 'Questions'"));
        }

        @Test
        void doesNotWarnAboutTemporaryTablesAtStartUp() throws SQLException {
            Logger logger = (Logger) LoggerFactory.getLogger(NemconDataSource.class);
            ListAppender<ILoggingEvent> events = new ListAppender<>();
            events.start();
            logger.addAppender(events);
            try (NemconDataSource orders = builder(url).build()) {
                assertThat(orders.limits()).contains("temporary tables");
                assertThat(events.list)
                        .noneMatch(event -> event.getLevel().equals(Level.WARN)
                                && event.getFormattedMessage().endsWith("if transactions need them."));
            } finally {
                logger.detachAppender(events);
            }
        }

        @Test
        void localModeNeedsNoGtids() throws SQLException {
            TestMySql.execute("set global gtid_mode = ON_PERMISSIVE", "set global gtid_mode = OFF_PERMISSIVE");
            try (NemconDataSource orders = builder(url).mode(Mode.LOCAL).build()) {
                assertThat(orders.limits()).doesNotContain("gtid_mode", ServerState.UNDETECTED_RESTORE_WARNING);
            } finally {
                TestMySql.execute("set global gtid_mode = ON_PERMISSIVE", "set global gtid_mode = ON");
            }
        }

        private AdapterSettings settings(String at, String user) {
            return new AdapterSettings(
                    new ResourceName("orders"),
                    at,
                    user,
                    TestMySql.PASSWORD,
                    Map.of(),
                    AdapterSettings.VERIFY_TIMEOUT,
                    AdapterSettings.ANSWER_TIMEOUT,
                    false);
        }

        private List<Finding> findingsInLocalMode(String user) throws SQLException {
            try (Connection connection = DriverManager.getConnection(url, user, TestMySql.PASSWORD)) {
                return LocalDatabase.findings(connection, settings(url, user));
            }
        }

        @Test
        void theDoctorDoesNotWarnOfUndetectedRestoresInLocalMode() throws SQLException {
            assertThat(findingsInLocalMode(TestMySql.USER))
                    .extracting(Finding::words)
                    .noneMatch(words -> words.contains(ServerState.UNDETECTED_RESTORE_WARNING));
        }

        @Test
        void theDoctorSaysInLocalModeThatAServerIsReadOnly() throws SQLException {
            TestMySql.execute("set global read_only = on");
            try {
                assertThat(findingsInLocalMode(TestMySql.USER))
                        .extracting(Finding::verdict)
                        .containsExactly(Finding.Verdict.NOTE, Finding.Verdict.SKIPPED, Finding.Verdict.SKIPPED);
            } finally {
                TestMySql.execute("set global read_only = off");
            }
        }

        /** An administrator may write to a read-only server, so the server itself would not refuse the question. */
        @Test
        void anAgentInLocalModeAsksNoReplicaForADecision() throws SQLException {
            FakeRegistrar registrar = new FakeRegistrar();
            try (NemconDataSource orders = builder(url, registrar)
                    .user("root")
                    .password("")
                    .mode(Mode.LOCAL)
                    .build()) {
                RecoverableResource agent = registrar.resource(orders.name().value());
                TestMySql.execute("set global read_only = on");

                assertThatThrownBy(() ->
                                agent.decisions().ask(branch(new Random(1)).gtrid(), true))
                        .hasMessageContaining("read-only");
            } finally {
                TestMySql.execute("set global read_only = off");
            }
        }

        @Test
        void theDoctorGivesAUserWhoCannotCreateTheDecisionTableTheStatementsForIt() throws SQLException {
            TestMySql.execute(
                    "drop user if exists reader",
                    "create user reader identified by '" + TestMySql.PASSWORD + "'",
                    "grant select on checks.* to reader");
            Finding missing = findingsInLocalMode("reader").get(1);
            assertThat(missing.verdict()).isEqualTo(Finding.Verdict.NOTE);

            TestMySql.execute(missing.mend().split("; "));

            assertThat(findingsInLocalMode("reader").get(1).verdict()).isEqualTo(Finding.Verdict.OK);
        }

        /** A proxy that speaks MySQL's protocol greets with its own connection id, which follows the server's version. */
        @Test
        void theDoctorWarnsOfAProxyThatHasConnectionIdsOfItsOwn() throws Exception {
            int beforeConnectionId =
                    5 + TestMySql.selectValue("select version()").length() + 1;
            try (FaultProxy proxy = FaultProxy.start(TestMySql.port())) {
                AdapterSettings settings = settings(TestMySql.url("checks", proxy.port()), TestMySql.USER);
                assertThat(new MySqlAdapter().examinee(settings).facts().findings())
                        .noneMatch(finding -> finding.check().equals("direct connection"));

                proxy.toClient().flipAfter(beforeConnectionId + 1);

                assertThat(new MySqlAdapter().examinee(settings).facts().findings())
                        .anyMatch(finding -> finding.check().equals("direct connection"));
            }
        }

        @Test
        void anAgentGivesUpAConnectionThatGetsNoAnswer() throws Exception {
            FakeRegistrar registrar = new FakeRegistrar();
            try (FaultProxy proxy = FaultProxy.start(TestMySql.port());
                    NemconDataSource orders = builder(TestMySql.url("checks", proxy.port()), registrar)
                            .verifyTimeout(Duration.ofSeconds(2))
                            .build()) {
                RecoverableResource agent = registrar.resource(orders.name().value());
                proxy.strike("XA RECOVER", FaultProxy.Fault.SWALLOW_ANSWER);

                assertThatThrownBy(agent::prepared).isInstanceOf(ResourceUnreachableException.class);

                assertThat(agent.prepared()).isEmpty();
            }
        }

        @Test
        void refusesAUserWhoCannotListPreparedBranches() throws SQLException {
            TestMySql.execute("revoke xa_recover_admin on *.* from " + TestMySql.USER);

            assertThatThrownBy(() -> builder(url).build()).hasMessageContaining("GRANT XA_RECOVER_ADMIN");
        }

        @Test
        void passesOptionsToTheDriverButNeverReconnects() throws SQLException {
            try (NemconDataSource orders = builder(url + "&autoReconnect=true")
                            .property("sessionVariables", "net_write_timeout=77,max_sort_length=99")
                            .build();
                    Connection connection = orders.getConnection()) {
                var options = connection
                        .unwrap(com.mysql.cj.jdbc.JdbcConnection.class)
                        .getPropertySet();

                assertThat(options.getBooleanProperty("autoReconnect").getValue())
                        .isFalse();
                assertThat(options.getStringProperty("sessionVariables").getValue())
                        .isEqualTo("net_write_timeout=77,max_sort_length=99");
            }
        }
    }
}
