package io.nemcon.xa.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.Branch;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Data sources on a database with two accounts of 100 each, and transactions that the test drives. */
public abstract class TestBank {

    /** A query with the words that open a block, so that Nemcon does not see the statements behind it. */
    public static final String LOOKS_LIKE_BLOCK = "select begin atomic from (select 1 as begin) t; ";

    protected static final String WITHDRAW_TEN = "update account set balance = balance - 10 where id = 1";

    protected static final List<String> ACCOUNT_SETUP_STATEMENTS = List.of(
            "create table account (id int primary key, balance bigint not null)",
            "insert into account values (1, 100), (2, 100)");

    public static List<String> accountSetupStatements() {
        return ACCOUNT_SETUP_STATEMENTS;
    }

    protected final FakeTransactions transactions = new FakeTransactions();
    protected final FakeRegistrar registrar = new FakeRegistrar();
    private final List<NemconDataSource> openedSources = new ArrayList<>();

    // ---- data sources

    protected abstract NemconDataSourceBuilder builder(String name);

    /** Builds a data source, which {@link #closeSources} closes. */
    protected final NemconDataSource open(NemconDataSourceBuilder builder) throws SQLException {
        NemconDataSource source = builder.build();
        openedSources.add(source);
        return source;
    }

    protected final NemconDataSource open(String name) throws SQLException {
        return open(builder(name));
    }

    /** Returns the most recently opened data source with this name. */
    protected final NemconDataSource source(String name) {
        return openedSources.stream()
                .filter(source -> source.name().value().equals(name))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /**
     * Closes all data sources. Call it first after a test, because a branch may hold its locks until its data source is
     * closed.
     */
    protected final void closeSources() {
        openedSources.forEach(NemconDataSource::close);
    }

    protected static int activeConnections(NemconDataSource source) throws SQLException {
        return source.unwrap(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections();
    }

    /** Asserts that no connection is still in use, and that the pool supplies one that can update account 1. */
    protected final void assertPoolIsHealthy(NemconDataSource source) throws SQLException {
        assertThat(activeConnections(source)).isZero();
        withdrawTen(source);
        transactions.rollback();
    }

    // ---- statements and transactions

    protected static int update(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    protected static void execute(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** The first column of the first row, as text. */
    protected static String query(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    /** Begins a transaction with one branch that takes ten from account 1. */
    protected final Transaction withdrawTen(NemconDataSource source) throws SQLException {
        Transaction transaction = transactions.begin();
        assertThat(update(source, WITHDRAW_TEN)).isEqualTo(1);
        return transaction;
    }

    /** Suspends the transaction, makes it reject further statements, and returns its only branch. */
    protected final Branch endWorkAndGetBranch(Transaction transaction) {
        transactions.suspend();
        transaction.active = false;
        return transaction.branches.values().iterator().next();
    }
}
