package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.internal.CounterRows;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.demo.TransferProcess;
import io.nemcon.demo.app.TransferConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankBackup;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.GroupLogin;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group notices lost commits by their counters, also when no application was running during the restore. */
class LostCommitsIT extends EndToEnd {

    private static final String SUSPENDED = "is suspended by incident";

    private String node;
    private BankServer orders;
    private BankServer stock;

    @Test
    void aRestoreIsNoticedAfterOthersHaveWrittenAndWorkResumesWhenItsIncidentIsClosed() throws Exception {
        aRestoreIsNoticedAfterOthersHaveWrittenAndWorkResumesWhenItsIncidentIsClosed(
                DatabaseKind.MYSQL, Mode.LOCAL, true);
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, TWO_PHASE, true",
        "POSTGRESQL, UNDO, true",
        "MYSQL, TWO_PHASE, true",
        "MYSQL, UNDO, true",
        "MYSQL, LOCAL, false",
        "MARIADB, TWO_PHASE, false",
        "MARIADB, LOCAL, true"
    })
    @Tag("release")
    void aRestoreIsNoticedAfterOthersHaveWrittenAndWorkResumesWhenItsIncidentIsClosed(
            DatabaseKind kind, Mode mode, boolean backupHasCounters) throws Exception {
        start(kind, mode);
        if (backupHasCounters) {
            transferAndStop(mode);
        }
        BankBackup backup = orders.backUp();
        transferAndStop(mode);
        transferAndStop(mode);
        String table = kind == DatabaseKind.POSTGRESQL ? "nemcon_tx.nemcon_counter" : "nemcon_counter";
        assertThat(PlainSql.number(orders.admin(), "select count(*) from " + table + " where writer >= 0"))
                .as("the id, and the row of the last application")
                .isEqualTo(2);

        backup.restore();
        for (int i = 0; i < 200; i++) {
            PlainSql.execute(orders.admin(), "update account set balance = balance + " + (i % 2 == 0 ? 1 : -1));
        }

        Application application = new Application(mode);
        assertThatThrownBy(() -> application.orders.getConnection()).hasMessageContaining(SUSPENDED);
        NemconShell operator = NemconShell.json(node);
        String incident = String.valueOf(application.incidents().get(0).incident());
        operator.resume(incident, "--only-this-database", "--reason", "accepted");
        eventually().ignoreExceptions().until(application.transfers::transferred);

        orders.lives().crash();
        orders.startAgain();
        eventually().ignoreExceptions().until(application.transfers::transferred);
        assertThat(application.incidents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, TWO_PHASE", "MYSQL, TWO_PHASE"})
    void anOperatorsChoiceLetsWorkGoOnAfterALossWhoseIncidentSaysSinceWhen(DatabaseKind kind, Mode mode)
            throws Exception {
        start(kind, mode);
        Instant began = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        transferAndStop(mode);
        NemconShell operator = NemconShell.json(node);
        operator.expect(0, "resource", "on-loss", "orders", "continue", "--reason", "availability");
        BankBackup backup = orders.backUp();
        Instant backedUp = Instant.now();
        Application application = new Application(mode);
        application.transfers.transfer(3);

        backup.restore();

        eventually().ignoreExceptions().until(application.transfers::transferred);
        assertThat(application.incidents()).isNotEmpty().noneMatch(Answer.IncidentInfo::suspends);
        String incident = String.valueOf(application.incidents().getFirst().incident());
        String shown = operator.expect(0, "incident", "show", incident);
        assertThat(shown).contains("\"usedWith\":[\"stock\"]");
        assertThat(Instant.parse(shown.replaceFirst("(?s).*\"completeUntil\":\"([^\"]+)\".*", "$1")))
                .isBetween(began, backedUp);

        List<Answer.IncidentInfo> reported = application.incidents();
        application.stop();
        for (Answer.IncidentInfo loss : reported) {
            operator.resume(String.valueOf(loss.incident()), "--reason", "entered again");
        }
        Application next = new Application(mode);
        next.transfers.transfer(3);
        assertThat(next.incidents()).isEmpty();
    }

    @Test
    void aStoppedApplicationsLedgerFolderIsResumedAndLaterEmptiedByOneCommandEach() throws Exception {
        start(DatabaseKind.POSTGRESQL, Mode.TWO_PHASE);
        Path ledger = folder.resolve("ledger");
        Supplier<Nemcon> embedded =
                () -> teardown.add(Nemcon.open(NemconConfig.embedded(ledger).name("shop")));
        NemconShell operator = new NemconShell("--ledger", ledger.toString(), "--output", "json");
        BankBackup backup = orders.backUp();
        Application first = new Application(embedded.get(), Mode.TWO_PHASE);
        first.transfers.transfer(3);
        first.stop();
        backup.restore();
        Application suspended = new Application(embedded.get(), Mode.TWO_PHASE);
        assertThatThrownBy(() -> suspended.orders.getConnection())
                .hasMessageContainingAll(SUSPENDED, "nemcon incident resume", "--ledger " + ledger);
        operator.expect(1, "incident", "list");
        suspended.stop();

        operator.resume(operator.incidents().getFirst(), "--only-this-database", "--reason", "restored");

        Application resumed = new Application(embedded.get(), Mode.TWO_PHASE);
        resumed.transfers.transfer(3);
        resumed.stop();
        assertThat(operator.incidents()).isEmpty();

        orders = teardown.add(
                DatabaseKind.POSTGRESQL.start("orders", Files.createDirectory(folder.resolve("anew")), 20));
        stock = teardown.add(DatabaseKind.POSTGRESQL.start("stock", folder.resolve("anew"), 20));
        orders.bank().create(2, 0);
        stock.bank().create(2, 0);
        operator.expect(0, "resource", "remove", "--all", "--settled", "--reason", "new containers");
        new Application(embedded.get(), Mode.TWO_PHASE).transfers.transfer(3);
    }

    @Test
    void aDumpFromBeforeTheFirstTransactionIsNoticedInARecreatedPostgresDatabase() throws Exception {
        start(DatabaseKind.POSTGRESQL, Mode.TWO_PHASE);
        String name = PlainSql.text(orders.admin(), "select current_database()");
        DataSource server = orders.postgres().dataSource("postgres", "template1");
        PlainSql.execute(
                server,
                "alter database " + name + " allow_connections false",
                "select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = '" + name + "'",
                "create database dump template " + name,
                "alter database " + name + " allow_connections true");
        transferAndStop(Mode.TWO_PHASE);

        PlainSql.execute(server, "drop database " + name + " with (force)", "alter database dump rename to " + name);

        Application application = new Application(Mode.TWO_PHASE);
        assertThatThrownBy(() -> application.orders.getConnection()).hasMessageContaining(SUSPENDED);
    }

    @Test
    void aBackupThatLacksWhatFollowedTheLastStepOfAKilledApplicationIsNoticed() throws Exception {
        aBackupThatLacksWhatFollowedTheLastStepOfAKilledApplicationIsNoticed(DatabaseKind.POSTGRESQL, Mode.TWO_PHASE);
    }

    /** The backup has every step of the application, so only a step of the agent can show that it is older. */
    @ParameterizedTest
    @CsvSource({"POSTGRESQL, UNDO", "MYSQL, TWO_PHASE", "MYSQL, UNDO", "MARIADB, TWO_PHASE"})
    @Tag("release")
    void aBackupThatLacksWhatFollowedTheLastStepOfAKilledApplicationIsNoticed(DatabaseKind kind, Mode mode)
            throws Exception {
        start(kind, mode);
        Nemcon observer = connect(node, "observer");
        TransferConfig config = new TransferConfig(
                "killed",
                GroupLogin.plain(node),
                orders.login("killed"),
                stock.login("killed"),
                1,
                2,
                folder,
                DecidedBy.GROUP);
        TransferProcess killed = teardown.add(TransferProcess.start(config, folder));
        killed.awaitReady(TIMEOUT);
        killed.go();
        eventually().until(() -> !countersOf(observer).isEmpty());
        killed.process().kill();
        SessionId ofApplication = countersOf(observer).get(0).session();
        BankBackup backup = orders.backUp();

        try (AgentProcess agent =
                AgentProcess.start("agent", node, List.of(orders.login("agent"), stock.login("agent")), folder)) {
            eventually()
                    .untilAsserted(() -> assertThat(countersOf(observer))
                            .singleElement()
                            .matches(counter -> !counter.session().equals(ofApplication)));
        }
        backup.restore();

        Application application = new Application(mode);
        assertThatThrownBy(() -> application.orders.getConnection()).hasMessageContaining(SUSPENDED);
        assertThat(application.incidents().get(0).evidence()).contains("commit counter");
    }

    private static List<Counter> countersOf(Nemcon client) throws Exception {
        return ((Answer.PrimaryAnswer.Counters) client.agentPort()
                        .query(new DeciderQuery.Counters(new ResourceName("orders")))
                        .get())
                .all();
    }

    /** The server stands for what {@code pg_upgrade} makes of a cluster of version 9 that the group knows. */
    @Test
    void aNewerPostgresTakesOverANameOnlyWithTheStoredId() throws Exception {
        start(DatabaseKind.POSTGRESQL, Mode.TWO_PHASE);
        ResourceName name = new ResourceName("orders");
        Nemcon former = connect(node, "former");
        former.agentPort().request(new SessionCommand.RegisterAgent(name, 0)).get();
        Counter step = new Counter(
                former.agentPort().session(), CounterRows.checksum("nemcon_tx.nemcon_counter"), 77, 0, 5, 2);
        eventually()
                .ignoreExceptions()
                .until(() -> former.agentPort()
                                .request(new DeciderCommand.Counted(name, step, true, List.of()))
                                .get()
                        instanceof Result.Done);
        former.agentPort()
                .request(new SessionCommand.Recognize(name, "PostgreSQL 9, cluster 1, database 16384 'orders'", ""))
                .get();
        former.close();

        Application stranger = new Application(Mode.TWO_PHASE);
        assertThatThrownBy(() -> stranger.orders.getConnection())
                .hasMessageContaining("knows another database by that name");
        stranger.stop();

        PlainSql.execute(
                orders.admin(),
                "create schema nemcon_tx; grant usage on schema nemcon_tx to public;"
                        + " create table nemcon_tx.nemcon_counter (writer bigint primary key, steps bigint not null);"
                        + " grant all on nemcon_tx.nemcon_counter to public;"
                        + " insert into nemcon_tx.nemcon_counter values (0, 77), (5, 2)");
        Application upgraded = new Application(Mode.TWO_PHASE);
        upgraded.transfers.transfer(1);
        assertThat(upgraded.incidents()).isEmpty();
    }

    private void start(DatabaseKind kind, Mode mode) throws Exception {
        node = startNode("node");
        orders = teardown.add(kind.startForFailovers("orders", folder, 20));
        orders.bank().create(2, 0);
        if (mode == Mode.UNDO) {
            orders.useUndoLog("account", "transfer");
        }
        stock = teardown.add(DatabaseKind.POSTGRESQL.start("stock", folder, 20));
        stock.bank().create(2, 0);
    }

    private void transferAndStop(Mode mode) throws Exception {
        Application application = new Application(mode);
        application.transfers.transfer(3);
        application.stop();
    }

    private final class Application {

        private final Nemcon nemcon;
        private final NemconDataSource orders;
        private final OneByOne transfers;

        Application(Mode mode) throws SQLException {
            this(connect(node, "shop"), mode);
        }

        Application(Nemcon nemcon, Mode mode) throws SQLException {
            this.nemcon = nemcon;
            orders = teardown.add(LostCommitsIT.this
                    .orders
                    .login("shop")
                    .dataSource(nemcon)
                    .mode(mode)
                    .maximumPoolSize(2)
                    .build());
            transfers = new OneByOne(
                    nemcon,
                    orders,
                    teardown.add(stock.login("shop")
                            .dataSource(nemcon)
                            .maximumPoolSize(2)
                            .build()));
        }

        List<Answer.IncidentInfo> incidents() throws Exception {
            Answer.Incidents open = (Answer.Incidents)
                    nemcon.agentPort().query(Query.Incidents.open()).get();
            return open.incidents().stream()
                    .filter(one -> one.kind() == IncidentKind.RESOURCE_SET_BACK)
                    .toList();
        }

        /** Closes the client first, which has to count the last commits while the pools are still open. */
        void stop() {
            nemcon.close();
            transfers.from().close();
            transfers.to().close();
        }
    }
}
