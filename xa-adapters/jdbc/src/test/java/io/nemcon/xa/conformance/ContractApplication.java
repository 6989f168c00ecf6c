package io.nemcon.xa.conformance;

import com.alibaba.druid.pool.DruidDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * An application with an embedded ledger. It moves money from {@code orders}, the database under test, to {@code stock}
 * on a PostgreSQL server that never fails. The ledger logs the commit decisions, unless the database under test is in
 * local mode.
 */
final class ContractApplication implements AutoCloseable {

    static final String ORDERS = "orders";
    static final String STOCK = "stock";

    private final Nemcon nemcon;
    private final NemconDataSource orders;
    private final NemconDataSource stock;

    /**
     * @param builders creates the builder for the data source with the given name
     */
    ContractApplication(
            Path ledger,
            ContractLogin login,
            String stockUrl,
            BiFunction<Nemcon, String, NemconDataSourceBuilder> builders)
            throws SQLException {
        nemcon = Nemcon.open(NemconConfig.embedded(ledger)
                .decidedBy(login.mode() == Mode.LOCAL ? DecidedBy.AUTO : DecidedBy.GROUP)
                .closeTimeout(Duration.ofMillis(200)));
        stock = builders.apply(nemcon, STOCK).url(stockUrl).examine(false).build();
        orders = login.configure(builders.apply(nemcon, ORDERS)).examine(false).build();
    }

    Nemcon nemcon() {
        return nemcon;
    }

    NemconDataSource orders() {
        return orders;
    }

    LockingTransaction transaction() {
        return nemcon.userTransaction();
    }

    void withdraw(int account) throws SQLException {
        PlainSql.execute(orders, "update account set balance = balance - 1 where id = " + account);
    }

    void deposit(int account) throws SQLException {
        PlainSql.execute(stock, "update account set balance = balance + 1 where id = " + account);
    }

    /** Begins a transaction that moves one unit between the two accounts with this id. */
    void beginTransfer(int account) throws Exception {
        transaction().begin();
        try {
            withdraw(account);
            deposit(account);
        } catch (SQLException e) {
            transaction().rollback();
            throw e;
        }
    }

    void transfer(int account) throws Exception {
        beginTransfer(account);
        transaction().commit();
    }

    List<IncidentKind> incidents() throws Exception {
        Answer answer = nemcon.agentPort().query(Query.Incidents.open()).get();
        return ((Answer.Incidents) answer)
                .incidents().stream().map(Answer.IncidentInfo::kind).toList();
    }

    PrimaryAnswer.Counters counters() throws Exception {
        return (PrimaryAnswer.Counters) nemcon.agentPort()
                .query(new DeciderQuery.Counters(orders.name()))
                .get();
    }

    ParticipantAgent agent() {
        return ParticipantAgent.of(nemcon);
    }

    @Override
    public void close() {
        orders.close();
        stock.close();
        nemcon.close();
        try {
            if (orders.isWrapperFor(DruidDataSource.class)) {
                orders.unwrap(DruidDataSource.class).close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the borrowed pool could not be closed", e);
        }
    }
}
