package io.nemcon.xa.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mysql.cj.jdbc.MysqlXADataSource;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.twophase.BranchXid;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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

/** What is checked before a MySQL database may take part. */
class MySqlAdapterIT {

    private static NemconDataSourceBuilder builder(String url) {
        return NemconDataSource.builder(new FakeTransactions(), new FakeRegistrar(), "orders")
                .url(url)
                .user(TestMySql.USER)
                .password(TestMySql.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://127.0.0.1:1,127.0.0.1:2/orders",
                "jdbc:mysql:loadbalance://127.0.0.1:1/orders",
                "jdbc:mysql:replication://127.0.0.1:1/orders"
            })
    void refusesAUrlThatCouldLeadToSeveralServers(String url) {
        assertThatThrownBy(() -> builder(url).build())
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll("resource orders", "does not name exactly one server");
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
            TestMySql.empty("checks");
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

        /** With plain XIDs the server rolls most of them back: see {@link MySqlXids}. */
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
