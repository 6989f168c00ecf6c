package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.Standby;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A logical replica takes over while the application is stopped. Like a dump, it numbers its transactions anew. */
class MovedDatabaseIT extends EndToEnd {

    private static final String SALE = "create table sale (id int primary key)";
    private static final String USE_IDS =
            "do $$ begin for i in 1..1000 loop perform txid_current(); commit; end loop; end $$";
    private static final String COUNTERS =
            "select string_agg(writer || '=' || steps, ' ' order by writer) from nemcon_tx.nemcon_counter";

    private NemconConfig config;

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void onlyACompleteCopyIsAccepted(boolean embedded, boolean copyHasHigherIds) throws Exception {
        config = embedded ? NemconConfig.embedded(folder.resolve("ledger")) : NemconConfig.group(startNode("node"));
        PostgresServer blue = startServer("blue");
        PostgresServer green = startServer("green");
        PlainSql.execute((copyHasHigherIds ? green : blue).admin(), USE_IDS);
        sellAndStop(blue, 1);
        subscribe(green, blue);
        PlainSql.execute(green.admin(), "alter subscription copy disable");
        eventually().until(() -> PlainSql.number(blue.admin(), "select count(*) from pg_stat_replication") == 0);
        sellAndStop(blue, 2);

        assertThatThrownBy(() -> sellAndStop(green, 3)).hasMessageContaining("knows another database by that name");

        PlainSql.execute(green.admin(), "alter subscription copy enable");
        awaitCounters(green, blue);
        blue.close();
        sellAndStop(green, 3);
        sellAndStop(green, 4);
        assertThat(PlainSql.texts(green.admin(), "select id from sale order by id"))
                .containsExactly("1", "2", "3", "4");
    }

    /** A clone of the server's files keeps its system identifier, and then falls behind in its transaction ids. */
    @Test
    void aLogicalReplicaThatBeganAsACloneIsAccepted() throws Exception {
        config = NemconConfig.group(startNode("node"));
        PostgresServer blue = startServer("blue");
        Standby clone = teardown.add(Standby.asSuperuser(blue));
        clone.cutOff();
        PostgresServer green = clone.server();
        PlainSql.execute(green.admin(), "select pg_promote()");
        PlainSql.execute(blue.admin(), USE_IDS);
        sellAndStop(blue, 1);
        subscribe(green, blue);
        blue.close();

        sellAndStop(green, 2);

        assertThat(PlainSql.texts(green.admin(), "select id from sale order by id"))
                .containsExactly("1", "2");
    }

    private PostgresServer startServer(String name) throws Exception {
        PostgresServer server = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "8")
                .setting("wal_level", "logical")
                .setting("wal_retrieve_retry_interval", "100ms")
                .start(folder, name));
        PlainSql.execute(server.admin(), SALE);
        return server;
    }

    private static void subscribe(PostgresServer copy, PostgresServer original) throws SQLException {
        PlainSql.execute(original.admin(), "create publication copy for table sale, nemcon_tx.nemcon_counter");
        PlainSql.execute(
                copy.admin(),
                "create schema nemcon_tx",
                "create table nemcon_tx.nemcon_counter (writer bigint primary key, steps bigint not null)",
                "create subscription copy connection 'host=127.0.0.1 user=postgres port=" + original.port()
                        + "' publication copy");
        eventually()
                .until(() ->
                        PlainSql.number(copy.admin(), "select count(*) from pg_subscription_rel where srsubstate = 'r'")
                                == 2);
    }

    private static void awaitCounters(PostgresServer copy, PostgresServer original) throws SQLException {
        String counters = PlainSql.text(original.admin(), COUNTERS);
        eventually().until(() -> PlainSql.text(copy.admin(), COUNTERS).equals(counters));
    }

    private void sellAndStop(PostgresServer server, int id) throws Exception {
        try (Nemcon nemcon = Nemcon.open(config.name("shop"));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(server.url(PostgresServer.SUPERUSER, "postgres"))
                        .maximumPoolSize(2)
                        .examine(false)
                        .build();
                NemconDataSource audit = NemconDataSource.builder(nemcon, "audit")
                        .url("jdbc:h2:" + folder.resolve("audit"))
                        .examine(false)
                        .build()) {
            PlainSql.execute(audit, "create table if not exists sale (id int primary key)");
            orders.getConnection().close();
            nemcon.userTransaction().begin();
            PlainSql.execute(orders, "insert into sale values (" + id + ")");
            PlainSql.execute(audit, "insert into sale values (" + id + ")");
            nemcon.userTransaction().commit();
        }
    }
}
