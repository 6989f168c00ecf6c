package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractCase.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two ledgers want to do the same job in one database. To the database, a ledger in a folder is a group like any other. */
class SeveralGroupsIT {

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
        database.reset();
        database.shutDown();
    }

    private Nemcon open(String name) {
        return Nemcon.open(NemconConfig.embedded(folder.resolve(name)).name(name));
    }

    private NemconDataSourceBuilder orders(Nemcon nemcon) {
        return login.configure(NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2));
    }

    private static List<String> refused(Nemcon nemcon) {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.kind() == RiskKind.SEVERAL_GROUPS && risk.status() == Risk.Status.REFUSED)
                .map(Risk::subject)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "MYSQL_TWO_PHASE"})
    void secondGroupDeliversAnOwnersMessagesOnlyAfterTheFirstHasStopped(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        OutboxSettings mailer = OutboxSettings.defaults().owner("mailer");
        List<String> received = new CopyOnWriteArrayList<>();
        try (Nemcon first = open("first");
                NemconDataSource orders = orders(first).build();
                Nemcon second = open("second");
                NemconDataSource same = orders(second).build();
                OutboxDelivery earlier = OutboxDelivery.start(
                        first, "orders", orders, message -> received.add("first: " + message.text()), mailer)) {
            eventually().until(() -> earlier.health().active());
            try (OutboxDelivery later = OutboxDelivery.start(
                    second, "orders", same, message -> received.add("second: " + message.text()), mailer)) {
                eventually().until(() -> later.health().fault().contains("several-groups"));
                second.outbox(same).alsoWithoutTransaction().send("mails", "a", "one");
                eventually().until(() -> received.size() == 1);
                assertThat(refused(first)).isEmpty();

                earlier.close();
                second.outbox(same).alsoWithoutTransaction().send("mails", "a", "two");

                eventually().untilAsserted(() -> assertThat(received).containsExactly("first: one", "second: two"));
                assertThat(refused(second)).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "POSTGRES_UNDO")
    void secondGroupCopiesNothingToItsRedoLog(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        TestPostgres.executeAsSuperuser(
                database.url(),
                "grant select on all tables in schema nemcon to public",
                "grant update on nemcon.branch, nemcon.redo to public");
        try (Nemcon first = open("first");
                NemconDataSource orders = withRedoLog(first, "redo-1")) {
            eventually().until(() -> Files.exists(folder.resolve("redo-1")));
            try (Nemcon second = open("second");
                    NemconDataSource same = withRedoLog(second, "redo-2")) {
                eventually().untilAsserted(() -> assertThat(refused(second)).containsExactly("orders:redo"));

                assertThat(refused(first)).isEmpty();
                assertThat(folder.resolve("redo-2")).doesNotExist();
                assertThat(PlainSql.number(same, "select count(*) from account"))
                        .isEqualTo(PlainSql.number(orders, "select count(*) from account"));
            }
        }
    }

    private NemconDataSource withRedoLog(Nemcon nemcon, String name) throws SQLException {
        return orders(nemcon)
                .property("nemcon.redo.folder", folder.resolve(name).toString())
                .build();
    }
}
