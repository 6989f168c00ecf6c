package io.nemcon.xa.innodb.undo;

import static io.nemcon.xa.testkit.TestMariaDb.selectValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.check.InnoDbFacts;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.Undo;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Undo mode on a server whose binary log has MariaDB's default settings, with a user who lacks SUPER. */
class MariaDbUndoBinaryLogIT extends TestBank {

    private static InnoDbServer server;

    private String asRoot;
    private String asOwner;

    @BeforeAll
    static void start() {
        server = InnoDbServer.startMariaDb("--binlog-format=MIXED");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createBank() throws SQLException {
        TestMariaDb.execute(
                server.url(""),
                "set global log_bin_trust_function_creators = 0, global sync_binlog = 1",
                "drop database if exists bank",
                "create database bank",
                "create or replace user owner@'127.0.0.1'",
                "grant all on bank.* to owner@'127.0.0.1'");
        asRoot = server.url("bank");
        asOwner = asRoot.replace("user=root", "user=owner");
        TestMariaDb.execute(asOwner, ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
    }

    @AfterEach
    void close() {
        closeSources();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(asOwner)
                .mode(Mode.UNDO);
    }

    private void install() throws SQLException {
        TestMariaDb.execute(asRoot, "set global log_bin_trust_function_creators = 1");
        Undo.in(asOwner, null, null).install("account");
    }

    @Test
    void installationIsRefusedUntilLogBinTrustFunctionCreatorsIsSet() throws Exception {
        assertThatThrownBy(() -> Undo.in(asOwner, null, null).install("account"))
                .hasMessageContaining("SET GLOBAL log_bin_trust_function_creators = 1");
        assertThat(selectValue(asRoot, "show tables like 'nemcon%'")).isNull();

        install();

        withdrawTen(open("orders"));
        transactions.commit();
        assertThat(selectValue(asRoot, "select balance from account where id = 1"))
                .isEqualTo("90");
    }

    @Test
    void checksWarnAboutBinlogFormatAndDisabledSyncBinlog() throws Exception {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("orders"),
                asOwner,
                null,
                null,
                Map.of(Mode.PROPERTY, "undo"),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        TestMariaDb.execute(asRoot, "set global sync_binlog = 0");

        assertThat(InnoDbFacts.of(settings).facts().findings())
                .filteredOn(one -> one.verdict() == Finding.Verdict.NOTE)
                .map(Finding::sentence)
                .satisfiesExactly(
                        format -> assertThat(format).contains("SET GLOBAL binlog_format = 'ROW'"),
                        forced -> assertThat(forced).contains("SET GLOBAL sync_binlog = 1"));
    }

    /** The next transaction of the same thread would meet the branch, and keep it from being committed. */
    @Test
    void phaseTwoIsNotAsynchronous() throws Exception {
        install();
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        branch.prepare();

        assertThat(branch.commitsLater()).isFalse();

        branch.commit();
        branch.release();
    }

    @Test
    void withBinlogAdminWaitingWriterDoesNotBlockCommitOfBranch() throws Exception {
        install();
        TestMariaDb.execute(asRoot, "grant binlog admin on *.* to owner@'127.0.0.1'");
        NemconDataSource orders = open("orders");
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));
        branch.prepare();
        FutureTask<Integer> writer = new FutureTask<>(() -> update(orders, WITHDRAW_TEN));
        new Thread(writer, "writer").start();
        await().until(() ->
                selectValue(asRoot, "select 1 from information_schema.processlist where state = 'User sleep'") != null);

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);

        branch.release();
        assertThat(writer.get()).isEqualTo(1);
        assertThat(selectValue(asRoot, "select balance from account where id = 1"))
                .isEqualTo("80");
    }
}
