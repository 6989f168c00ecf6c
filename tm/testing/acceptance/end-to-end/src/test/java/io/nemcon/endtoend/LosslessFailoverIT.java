package io.nemcon.endtoend;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.Standby;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An asynchronous standby takes over while the application that has written is idle. Another application has the active
 * agent, so it is the first to see the new server.
 */
class LosslessFailoverIT extends EndToEnd {

    private String node;
    private PostgresServer primary;
    private Standby standby;
    private FaultProxy address;
    private FaultProxy addressOfOther;
    private Nemcon other;
    private NemconDataSource ordersOfOther;
    private Nemcon writer;
    private NemconDataSource orders;
    private NemconDataSource audit;

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "UNDO", "LOCAL"})
    void aStandbyThatLacksOnlyAStepOfTheCommitCounterNeedsNoOperator(Mode mode) throws Exception {
        start(mode);
        loseTheStepAfterASale();
    }

    @Test
    void aStandbyThatLacksOnlyTheFirstStepOfAWriterNeedsNoOperator() throws Exception {
        start(Mode.TWO_PHASE);
        orders.close();
        audit.close();
        writer.close();
        connectWriter(Mode.TWO_PHASE);
        loseTheStepAfterASale();
    }

    private void loseTheStepAfterASale() throws Exception {
        List<Counter> before = counters();
        try (Connection holder = primary.admin().getConnection();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("lock nemcon_tx.nemcon_counter in exclusive mode");
            sell(2);
            standby.awaitCaughtUp();
            standby.cutOff();
        }
        eventually().until(() -> !counters().equals(before));

        failOver();

        assertWorkGoesOnWithBothSales();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStandbyThatLacksOnlyTheCommitOfAPreparedBranchNeedsNoOperator(boolean isCalled) throws Exception {
        start(Mode.TWO_PHASE);
        long before = steps();
        address.strike("COMMIT PREPARED", FaultProxy.Fault.DELAY);
        FutureTask<Void> sale = new FutureTask<>(() -> {
            if (isCalled) {
                sellAsCalledService(2);
            } else {
                sell(2);
            }
            return null;
        });
        Thread.startVirtualThread(sale);
        address.awaitStruck();
        standby.awaitCaughtUp();
        standby.cutOff();
        address.deliverHeld();
        sale.get();
        eventually().until(() -> steps() > before && isFinished());

        failOver();

        assertWorkGoesOnWithBothSales();
    }

    /** The writer never reaches the new server, so the other application's agent has to find proof of the commit. */
    @Test
    void aCommitThatTheStandbyHasIsNoIncidentAlthoughItsWriterCannotConfirmIt() throws Exception {
        start(Mode.TWO_PHASE);
        address.strike("COMMIT PREPARED", FaultProxy.Fault.SWALLOW_ANSWER);
        FutureTask<Void> sale = new FutureTask<>(() -> {
            sell(2);
            return null;
        });
        Thread.startVirtualThread(sale);
        address.awaitAnswered();
        standby.awaitCaughtUp();

        standby.promote();
        leadToStandby(addressOfOther);
        address.cutAll();

        sale.get();
        eventually().until(() -> !incidents().isEmpty() || isFinished());
        assertThat(incidents()).isEmpty();
        assertThat(sales(ordersOfOther)).isEqualTo(2);
    }

    /** The standby has the branch's id and all of the log that precedes its prepare, so only the writer can tell. */
    @Test
    void aStandbyThatLacksOnlyThePrepareOfACommittedBranchIsSuspended() throws Exception {
        start(Mode.TWO_PHASE);
        long before = steps();
        writer.userTransaction().begin();
        insertSale(2);
        PlainSql.execute(primary.admin(), "create table flushes_the_log (id int)");
        standby.awaitCaughtUp();
        standby.cutOff();
        writer.userTransaction().commit();
        eventually().until(() -> steps() > before && isFinished());

        failOver();

        eventually()
                .untilAsserted(() -> assertThatThrownBy(() -> sales(ordersOfOther))
                        .hasMessageContaining("is suspended by incident"));
    }

    private void start(Mode mode) throws Exception {
        node = startNode("node");
        primary = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "8")
                .start(folder, "orders"));
        PlainSql.execute(primary.admin(), "create table sale (id int primary key)");
        if (mode == Mode.UNDO) {
            Undo.in(primary.url(PostgresServer.SUPERUSER, "postgres"), PostgresServer.SUPERUSER, "")
                    .install("sale");
        }
        standby = teardown.add(Standby.asynchronous(primary));
        address = teardown.add(FaultProxy.start(primary.port()));
        addressOfOther = teardown.add(FaultProxy.start(primary.port()));
        other = connect(node, "other");
        ordersOfOther = openOrders(other, addressOfOther, mode);
        connectWriter(mode);
        PlainSql.execute(audit, "create table sale (id int primary key)");
        sell(1);
        eventually().until(() -> steps() > 0);
    }

    private void connectWriter(Mode mode) throws Exception {
        writer = connect(node, "writer");
        orders = openOrders(writer, address, mode);
        audit = teardown.add(NemconDataSource.builder(writer, "audit")
                .url("jdbc:h2:" + folder.resolve("audit"))
                .build());
    }

    private NemconDataSource openOrders(Nemcon application, FaultProxy through, Mode mode) throws SQLException {
        return teardown.add(NemconDataSource.builder(application, "orders")
                .url("jdbc:postgresql://127.0.0.1:" + through.port() + "/postgres?user=" + PostgresServer.SUPERUSER)
                .mode(mode)
                .maximumPoolSize(2)
                .build());
    }

    private void sell(int id) throws Exception {
        writer.userTransaction().begin();
        insertSale(id);
        writer.userTransaction().commit();
    }

    private void sellAsCalledService(int id) throws Exception {
        other.userTransaction().begin();
        ServiceCall call = requireNonNull(other.propagation().beginCall());
        JoinedScope served = writer.propagation().joinOnce(call.numbered(), "sell");
        try (served) {
            insertSale(id);
        }
        call.received(requireNonNull(served.receipt()));
        other.userTransaction().commit();
    }

    private void insertSale(int id) throws SQLException {
        PlainSql.execute(orders, "insert into sale values (" + id + ")");
        PlainSql.execute(audit, "insert into sale values (" + id + ")");
    }

    private void failOver() throws Exception {
        standby.promote();
        leadToStandby(addressOfOther);
        leadToStandby(address);
    }

    private void leadToStandby(FaultProxy proxy) {
        proxy.retarget(standby.server().port());
        proxy.cutAll();
    }

    private void assertWorkGoesOnWithBothSales() throws Exception {
        eventually().until(() -> !incidents().isEmpty() || sales(ordersOfOther) == 2);
        assertThat(incidents()).isEmpty();
        eventually().until(() -> !incidents().isEmpty() || sales(orders) == 2);
        eventually().until(() -> PlainSql.number(orders, "select count(*) from pg_prepared_xacts") == 0);
        assertThat(incidents()).isEmpty();
    }

    private static int sales(NemconDataSource source) throws SQLException {
        return PlainSql.number(source, "select count(*) from sale");
    }

    /** Returns the value of the writer's commit counter, as the group knows it. */
    private long steps() throws Exception {
        return counters().stream().mapToLong(Counter::steps).sum();
    }

    private List<Counter> counters() throws Exception {
        return ((Answer.PrimaryAnswer.Counters) ask(new DeciderQuery.Counters(orders.name()))).all();
    }

    private boolean isFinished() throws Exception {
        return ((Answer.Unfinished) ask(new Query.Unfinished(orders.name())))
                .branches()
                .isEmpty();
    }

    private List<Answer.IncidentInfo> incidents() throws Exception {
        return ((Answer.Incidents) ask(Query.Incidents.open())).incidents();
    }

    private Answer ask(Query query) throws Exception {
        return other.agentPort().query(query).get();
    }
}
