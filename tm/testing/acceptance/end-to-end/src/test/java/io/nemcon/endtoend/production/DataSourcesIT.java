package io.nemcon.endtoend.production;

import static io.nemcon.endtoend.production.Run.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.DatabaseKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications with a tenant's database, with a pool of their own, or with a tool that drops Nemcon's table. */
class DataSourcesIT extends Comparison {

    private static final List<String> TENANT_AND_ORDERS = List.of("tenant", "orders");
    private static final long WAIT_FOR_CONNECTION_MS = 1_000;

    @Test
    @Tag("release")
    void aTenantThatIsClosedAndDroppedDoesNotHoldUpOtherTransactions() throws Exception {
        compare(TENANT_AND_ORDERS, run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Database tenant = run.postgres("tenant");
            Application app = run.application().open(orders, stock, tenant);
            app.transfer(1, tenant, stock);
            app.closeDataSource(tenant);
            run.drop(tenant);
            app.begin().insert(2, orders, stock).commitUntilVoted();
            app.kill();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[] stock[1]", ABORTED));
        });
    }

    @Test
    @Tag("release")
    void aTenantThatIsDownDoesNotHoldUpOtherTransactions() throws Exception {
        compare(TENANT_AND_ORDERS, run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Database tenant = run.postgres("tenant");
            Application app = run.application().open(orders, stock, tenant);
            app.transfer(1, tenant, stock);
            tenant.crash();
            app.begin().insert(2, orders, stock).commitUntilVoted();
            app.kill();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[] stock[1] tenant:down", ABORTED));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("release")
    void anInstanceWhoseOwnPoolIsExhaustedStillRecovers(boolean afterRestart) throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Instance survivor = run.survivor().openOwnPool(orders).open(stock);
            List<Connection> taken = exhaust(run, survivor, orders);
            if (afterRestart) {
                orders.crash();
                orders.start();
                for (Connection broken : taken) {
                    assertThatThrownBy(() -> broken.createStatement().execute("SELECT 1"))
                            .isInstanceOf(SQLException.class);
                    broken.close();
                }
                exhaust(run, survivor, orders);
            }
            Application app = run.application().openOwnPool(orders, "").open(stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();

            run.expect(Observation.of("orders[1] stock[1]", COMMITTED));
            assertThat(survivor.busyConnections(orders)).isEqualTo(Instance.OWN_POOL_SIZE);
        });
    }

    /** Takes connections until the data source has no more, as the application's load would. */
    private static List<Connection> exhaust(Run run, Instance instance, Database database) throws SQLException {
        List<Connection> taken = new ArrayList<>();
        DataSource source = instance.source(database.name());
        source.unwrap(HikariDataSource.class).getHikariConfigMXBean().setConnectionTimeout(WAIT_FOR_CONNECTION_MS);
        eventually().until(() -> {
            try {
                while (true) {
                    taken.add(run.closeLater(source.getConnection()));
                }
            } catch (SQLException noMore) {
                return taken.size() >= Instance.OWN_POOL_SIZE - 1;
            }
        });
        return taken;
    }

    @Test
    void aDecisionSurvivesACrashAlthoughTheOwnPoolTurnsSynchronousCommitOff() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            // The server must not write an unforced commit by itself before the crash.
            PlainSql.execute(
                    orders.server().admin(), "ALTER SYSTEM SET wal_writer_delay = '10s'", "SELECT pg_reload_conf()");
            Application app = run.application()
                    .openOwnPool(orders, "&options=-c%20synchronous_commit%3Doff")
                    .open(stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            orders.crash();
            app.finishCommit();
            app.kill();
            orders.start();

            run.survivor().openOwnPool(orders).open(stock);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
        });
    }

    /** Under AUTO the transaction that is about to write its decision is rolled back. GROUP needs no such table. */
    @Test
    void aDecisionTableThatIsDroppedInPostgresCostsOneTransactionAndIsCreatedAgain() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            orders.execute("DROP SCHEMA IF EXISTS nemcon_tx CASCADE");
            app.finishCommit();
            run.expect(
                    Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED),
                    Observation.of("orders[] stock[]", "PENDING, or rolled back")
                            .withTold("ROLLED_BACK (VOTED_NO)"));

            orders.execute("DELETE FROM transfer");
            stock.execute("DELETE FROM transfer");
            commitOneAndDieInTheNext(app, orders, stock);
            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[2] stock[2]", ABORTED));
        });
    }

    @Test
    @Tag("release")
    void aDecisionTableThatIsDroppedInMariaDbBehindAnOwnPoolCostsOneTransactionAndIsCreatedAgain() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.create("orders", DatabaseKind.MARIADB);
            Database stock = run.postgres("stock");
            Application app = run.application().openOwnPool(orders, "").open(stock);
            app.transfer(1, orders, stock);
            app.begin().insert(2, orders, stock).commitUntilVoted();
            orders.execute("DROP TABLE nemcon_decision");
            assertThat(app.finishCommit()).startsWith("ROLLED_BACK");

            commitOneAndDieInTheNext(app, orders, stock);
            run.survivor().openOwnPool(orders).open(stock);
            run.expect(Observation.of("orders[1, 2] stock[1, 2]", ABORTED));
        });
    }

    private static void commitOneAndDieInTheNext(Application app, Database orders, Database stock) throws Exception {
        app.transfer(2, orders, stock);
        app.begin().insert(3, orders, stock).commitUntilVoted();
        app.kill();
    }
}
