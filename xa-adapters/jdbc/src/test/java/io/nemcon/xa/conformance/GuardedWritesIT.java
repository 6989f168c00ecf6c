package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A statement in auto-commit mode commits only while its thread still has its distributed lock. */
class GuardedWritesIT {

    private static final String LOCK = "accounts";

    @TempDir
    private Path folder;

    private ConformanceDatabase database;
    private Nemcon nemcon;
    private NemconDataSource orders;

    private ContractLogin createDatabase(DatabaseAndMode combination, String... moreTables) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
            for (String table : moreTables) {
                ContractCase.execute(connection, table);
            }
        }
        database.installModeSchema();
        return combination.createLogin(database);
    }

    private void startAndLock(ContractLogin login) throws SQLException {
        nemcon = Nemcon.open(NemconConfig.inMemory());
        orders = login.configure(NemconDataSource.builder(nemcon, "orders"))
                .maximumPoolSize(1)
                .examine(false)
                .build();
        nemcon.locks().lock(LOCK).lock();
    }

    @AfterEach
    void stop() throws SQLException {
        orders.close();
        nemcon.close();
        if (orders.isWrapperFor(DruidDataSource.class)) {
            orders.unwrap(DruidDataSource.class).close();
        }
        database.reset();
        database.shutDown();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteCommitsOnlyWhileTheLockIsHeld(DatabaseAndMode combination) throws Exception {
        startAndLock(createDatabase(combination));

        assertWritesDependOnTheLock();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "(POSTGRES|MYSQL)_.*")
    void aWriteThroughABorrowedPoolCommitsOnlyWhileTheLockIsHeld(DatabaseAndMode combination) throws Exception {
        startAndLock(createDatabase(combination).withBorrowedPool());

        assertWritesDependOnTheLock();
    }

    private void assertWritesDependOnTheLock() throws Exception {
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement();
                PreparedStatement deposit =
                        connection.prepareStatement("update account set balance = balance + ? where id = 1")) {
            deposit.setInt(1, 5);
            assertThat(deposit.executeUpdate()).isOne();
            assertThat(committedBalance()).isEqualTo(5);
            assertThatThrownBy(() -> statement.execute("insert into account (id, balance) values (1, 0)"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            duplicate -> assertThat(duplicate.getSQLState()).startsWith("23"));
            deposit.execute();
            assertThat(deposit.getUpdateCount()).isOne();
            assertThat(connection.getAutoCommit()).isTrue();

            loseLock();

            assertThatThrownBy(deposit::executeUpdate).isInstanceOf(SQLTransactionRollbackException.class);
            assertThat(number(statement, "select balance from account where id = 1"))
                    .isEqualTo(10);
        }
        assertThat(committedBalance()).isEqualTo(10);
        assertThat(nemcon.transactionManager().getTransaction()).isNull();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "(MYSQL|MARIADB)_.*")
    void theSessionKeepsTheGeneratedKey(DatabaseAndMode combination) throws Exception {
        startAndLock(createDatabase(
                combination, "create table sale (id int auto_increment primary key, n int) auto_increment = 700"));
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into sale (n) values (1)", Statement.RETURN_GENERATED_KEYS);

            try (ResultSet keys = statement.getGeneratedKeys()) {
                assertThat(keys.next()).isTrue();
                assertThat(keys.getInt(1)).isEqualTo(700);
            }
            statement.executeUpdate("update sale set n = 2");
            assertThat(number(statement, "select last_insert_id()")).isEqualTo(700);
        }
    }

    /** The holder is not notified, as if it had been paused. */
    private void loseLock() throws Exception {
        var holder = LockPromises.holders(nemcon.agentPort(), LOCK).get(0);
        nemcon.agentPort()
                .request(new LockCommand.Release(List.of(holder.claim())))
                .get();
    }

    private int committedBalance() throws SQLException {
        try (Connection connection = database.connect()) {
            return number(connection.createStatement(), "select balance from account where id = 1");
        }
    }

    private static int number(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getInt(1);
        }
    }
}
