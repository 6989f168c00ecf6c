package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.BankStandby;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A physical copy of a database is refused, while a restart and a failover need no operator. */
class CopiesIT extends EndToEnd {

    private static final Pattern REFUSED = Pattern.compile("\"number\":(\\d+),\"role\":\"refused\"");

    private String node;

    @Test
    void onlyAnOperatorMakesTheGroupUseACopy() throws Exception {
        onlyAnOperatorMakesTheGroupUseACopy(DatabaseKind.POSTGRESQL, Mode.TWO_PHASE);
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, LOCAL",
        "POSTGRESQL, UNDO",
        "MYSQL, TWO_PHASE",
        "MYSQL, LOCAL",
        "MYSQL, UNDO",
        "MARIADB, TWO_PHASE",
        "MARIADB, LOCAL",
        "MARIADB, UNDO"
    })
    @Tag("release")
    void onlyAnOperatorMakesTheGroupUseACopy(DatabaseKind kind, Mode mode) throws Exception {
        node = startNode("node");
        NemconShell operator = NemconShell.json(node);
        BankServer server = teardown.add(kind.startForFailovers("orders", folder, 20));
        server.bank().create(2, 0);
        if (mode == Mode.UNDO) {
            server.useUndoLog("account");
        }
        BankStandby standby = teardown.add(server.standby(false));
        Application production = new Application("production", server.login("production"), mode);
        production.deposit();

        standby.awaitCaughtUp();
        BankStandby.Promotion promotion = standby.failOver();
        eventually().untilAsserted(production::deposit);
        server.lives().stop();
        server.startAgain();
        eventually().untilAsserted(production::deposit);

        BankServer copy = teardown.add(promotion.formerPrimary().open());
        if (kind != DatabaseKind.POSTGRESQL) {
            PlainSql.execute(copy.admin(), "SET GLOBAL read_only = OFF");
        }
        long inCopy = copy.bank().money();
        assertIsRefused(copy.login("trial"), mode);
        production.deposit();
        production.close();
        assertIsRefused(copy.login("trial"), mode);
        assertThat(copy.bank().money()).isEqualTo(inCopy);
        assertThat(operator.incidents()).isEmpty();

        String number = REFUSED.matcher(operator.expect(0, "resource", "servers", "orders"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        operator.expect(1, "resource", "bind", "orders", "--server", "999", "--reason", "a typo");
        operator.expect(0, "resource", "bind", "orders", "--server", number, "--reason", "the copy is the right one");
        assertIsRefused(server.login("production"), mode);

        operator.expect(0, "resource", "bind", "orders", "--any-server", "--reason", "several primaries");
        new Application("production", server.login("production"), mode).deposit();
    }

    @ParameterizedTest
    @EnumSource(DatabaseKind.class)
    @Tag("release")
    void aStandaloneAgentWithAnotherNameForTheDatabaseFailsTheCheck(DatabaseKind kind) throws Exception {
        node = startNode("node");
        BankServer server = teardown.add(kind.start("orders", folder, 20));
        server.bank().create(2, 0);
        Nemcon nemcon = connect(node, "production");
        BankServer other = teardown.add(DatabaseKind.POSTGRESQL.start("stock", folder, 20));
        other.bank().create(2, 0);
        new OneByOne(
                        nemcon,
                        teardown.add(server.login("production")
                                .dataSource(nemcon)
                                .maximumPoolSize(2)
                                .build()),
                        teardown.add(other.login("production")
                                .dataSource(nemcon)
                                .maximumPoolSize(2)
                                .build()))
                .transfer(1);
        NemconShell operator = new NemconShell("--nodes", node);
        eventually().untilAsserted(() -> operator.expect(0, "resource", "list", "--check"));

        teardown.add(
                AgentProcess.start("agent", node, List.of(server.login("agent").named("order")), folder));

        eventually().untilAsserted(() -> {
            operator.expect(5, "resource", "list", "--check");
            assertThat(operator.said()).contains("A standalone agent knows orders as order");
        });
    }

    private void assertIsRefused(BankLogin login, Mode mode) {
        assertThatThrownBy(() -> new Application("trial", login, mode).deposit())
                .hasStackTraceContaining("Both have accepted writes at the same time");
    }

    private final class Application {

        private final Nemcon nemcon;
        private final NemconDataSource orders;

        Application(String name, BankLogin login, Mode mode) throws SQLException {
            nemcon = connect(node, name);
            orders = teardown.add(
                    login.dataSource(nemcon).mode(mode).maximumPoolSize(2).build());
        }

        void deposit() throws Exception {
            nemcon.userTransaction().begin();
            try {
                OneByOne.add(orders, 1);
            } catch (SQLException e) {
                nemcon.userTransaction().rollback();
                throw e;
            }
            nemcon.userTransaction().commit();
        }

        void close() {
            orders.close();
            nemcon.close();
        }
    }
}
