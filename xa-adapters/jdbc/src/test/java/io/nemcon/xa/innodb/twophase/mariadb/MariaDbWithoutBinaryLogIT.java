package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Without a binary log, a lone branch is committed in one phase, and leaves a witness only if it is asked to. */
class MariaDbWithoutBinaryLogIT extends TestBank {

    private static InnoDbServer server;

    private String url;

    @BeforeAll
    static void start() {
        server = InnoDbServer.startMariaDb("--skip-log-bin");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void createBank() throws SQLException {
        TestMariaDb.execute(server.url(""), "drop database if exists bank", "create database bank");
        url = server.url("bank");
        TestMariaDb.execute(url, ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
    }

    @AfterEach
    void close() {
        closeSources();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name).url(url).examine(false);
    }

    @Test
    void onePhaseCommitCreatesNoTableAndSurvivesCrash() throws Exception {
        withdrawTen(open("orders"));
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);

        server.crashAndRestart();

        assertThat(TestMariaDb.selectValue(url, "show tables like 'nemcon%'")).isNull();
        assertThat(TestMariaDb.selectValue(url, "select balance from account where id = 1"))
                .isEqualTo("90");
    }

    @Test
    void lostCommitResponseLeavesOutcomeUnknownWithoutCommitMarker() throws Exception {
        OnePhaseEnd end = commitWithoutAnswer(false);

        assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
        assertThat(end.why()).contains("onePhaseWitness");
    }

    @Test
    void commitMarkerProvesCommitAfterLostResponse() throws Exception {
        TestMariaDb.execute(url, new WitnessTable("bank").create(0));

        assertThat(commitWithoutAnswer(true)).isEqualTo(OnePhaseEnd.COMMITTED);
    }

    private OnePhaseEnd commitWithoutAnswer(boolean witness) throws Exception {
        try (FaultProxy proxy = FaultProxy.start(server.port())) {
            withdrawTen(open(
                    builder("orders").url(TestMariaDb.url("bank", proxy.port())).onePhaseWitness(witness)));
            proxy.strike("ONE PHASE", Fault.CUT_BEFORE_ANSWER);
            return transactions.commitOnePhase();
        }
    }
}
