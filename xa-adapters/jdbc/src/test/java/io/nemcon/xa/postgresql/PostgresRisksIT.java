package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risk.Status;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checks of a PostgreSQL server's risks run, or are listed as not checked. */
class PostgresRisksIT {

    @TempDir
    private Path folder;

    private PostgresServer server;
    private String url;

    @BeforeEach
    void startServer() throws SQLException {
        server = PostgresServer.builder()
                .setting("fsync", "on")
                .setting("max_prepared_transactions", "64")
                .start();
        url = TestPostgres.createOwnerRole(server);
        TestPostgres.execute(url, "create table item (id int primary key)");
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    private Nemcon open(RiskPolicy policy) {
        return Nemcon.open(NemconConfig.embedded(folder).risks(policy));
    }

    private NemconDataSource orders(Nemcon nemcon, String servers, Mode mode) throws SQLException {
        if (mode == Mode.UNDO) {
            Undo.in(url, null, null).installAll();
        }
        return NemconDataSource.builder(nemcon, "orders")
                .url(servers)
                .mode(mode)
                .maximumPoolSize(1)
                .build();
    }

    private String urlWith(String otherServer) {
        return url.replace(":" + server.port(), ":" + server.port() + "," + otherServer) + "&targetServerType=primary";
    }

    private static void insert(Nemcon nemcon, NemconDataSource orders, NemconDataSource... read) throws Exception {
        nemcon.userTransaction().begin();
        try {
            for (NemconDataSource other : read) {
                PlainSql.number(other, "select 1");
            }
            PlainSql.execute(orders, "insert into item select coalesce(max(id), 0) + 1 from item");
        } catch (SQLException e) {
            nemcon.userTransaction().rollback();
            throw e;
        }
        nemcon.userTransaction().commit();
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void aSecondWritableServerInTheUrlIsARiskWithoutAGroup(Mode mode) throws Exception {
        try (PostgresServer other = PostgresServer.builder().start();
                Nemcon nemcon = open(RiskPolicy.REFUSE)) {
            TestPostgres.createOwnerRole(other);
            RiskRegistry.of(nemcon.risks()).expectResource("stock");

            assertThatThrownBy(() -> orders(nemcon, urlWith("127.0.0.1:" + other.port()), mode)
                            .close())
                    .hasMessageContainingAll(RiskKind.SEVERAL_SERVERS.id(), "2 servers");
        }
    }

    @Test
    void twoNamesOfOneServerAreNoRisk() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE);
                NemconDataSource orders = orders(nemcon, urlWith("localhost:" + server.port()), Mode.TWO_PHASE)) {
            insert(nemcon, orders);

            assertThat(ListedRisks.of(nemcon)).isEmpty();
        }
    }

    @Test
    void aServerOfTheUrlThatIsDownIsNotCheckedAndCountsAsAStandby() throws Exception {
        int port;
        try (PostgresServer stopped = PostgresServer.builder().start()) {
            port = stopped.port();
        }
        try (Nemcon nemcon = open(RiskPolicy.REFUSE);
                NemconDataSource orders = orders(nemcon, urlWith("127.0.0.1:" + port), Mode.LOCAL)) {
            insert(nemcon, orders);

            assertThat(ListedRisks.of(nemcon))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactlyInAnyOrder(
                            tuple(RiskKind.SEVERAL_SERVERS, Status.NOT_CHECKED),
                            tuple(RiskKind.UNSAFE_LAST_RESOURCE, Status.NOTE));
        }
    }

    @Test
    void aLastResourceWhoseReplicationCannotBeReadIsNotChecked() throws Exception {
        TestPostgres.executeAsSuperuser(url, "revoke select on pg_replication_slots from public");
        try (Nemcon nemcon = open(RiskPolicy.REFUSE);
                NemconDataSource orders = orders(nemcon, url, Mode.LOCAL)) {
            insert(nemcon, orders);

            assertThat(ListedRisks.of(nemcon))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.UNSAFE_LAST_RESOURCE, Status.NOT_CHECKED));
        }
    }

    @Test
    void undoModeWorksForAUserWhoMayNotReadLocksAndSaysWhatIsNotChecked() throws Exception {
        TestPostgres.executeAsSuperuser(url, "revoke select on pg_locks from public");
        Undo.in(TestPostgres.asAdmin(url), null, null).installAll();
        TestPostgres.executeAsSuperuser(
                url,
                "grant usage on schema nemcon to public",
                "grant all on all tables in schema nemcon to public",
                "grant all on all sequences in schema nemcon to public",
                "grant execute on all functions in schema nemcon to public");
        try (Nemcon nemcon = open(RiskPolicy.REFUSE);
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(url)
                        .mode(Mode.UNDO)
                        .build()) {
            insert(nemcon, orders);

            assertThat(ListedRisks.of(nemcon))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.UNCAPTURED_ROUTINE, Status.NOT_CHECKED));
        }
    }

    /** The server is asked again only after a minute, so one test covers all modes. */
    @Test
    @Tag("release")
    void commitsThatAreNoLongerForcedAfterTheStartStopCoordinatedTransactionsUntilTheyAre() throws Exception {
        server.restartWithChangeableFsync();
        Undo.in(url, null, null).installAll();
        try (Nemcon nemcon = open(RiskPolicy.REFUSE);
                NemconDataSource twoPhase = named(nemcon, Mode.TWO_PHASE);
                NemconDataSource local = named(nemcon, Mode.LOCAL);
                NemconDataSource undo = named(nemcon, Mode.UNDO);
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url("jdbc:h2:mem:risks")
                        .build()) {
            setFsync("off");
            for (NemconDataSource source : List.of(twoPhase, local, undo)) {
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(() -> assertThatThrownBy(() -> insert(nemcon, source, stock))
                                .hasMessageContainingAll(RiskKind.UNFORCED_COMMITS.id(), "fsync is off"));
                insert(nemcon, source);
            }

            setFsync("on");
            for (NemconDataSource source : List.of(twoPhase, local, undo)) {
                await().atMost(Duration.ofMinutes(1))
                        .ignoreExceptions()
                        .untilAsserted(() -> insert(nemcon, source, stock));
            }
            assertThat(ListedRisks.of(nemcon)).extracting(Risk::kind).doesNotContain(RiskKind.UNFORCED_COMMITS);
        }
    }

    private NemconDataSource named(Nemcon nemcon, Mode mode) throws SQLException {
        return NemconDataSource.builder(nemcon, mode.label())
                .url(url)
                .mode(mode)
                .maximumPoolSize(1)
                .build();
    }

    private void setFsync(String value) throws SQLException {
        TestPostgres.executeAsSuperuser(url, "alter system set fsync = " + value, "select pg_reload_conf()");
    }
}
