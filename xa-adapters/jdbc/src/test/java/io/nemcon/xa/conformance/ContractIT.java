package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.derby.iapi.jdbc.EngineConnection;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests each {@link Promise} in each {@link Combination} under a real client, and compares with the {@link Contract}. */
@ParameterizedClass
@EnumSource(Combination.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContractIT {

    private static final String WITHDRAW = "update account set balance = balance - 1 where id = 1";

    @Parameter
    private Combination combination;

    private ConformanceDatabase database;
    private Nemcon nemcon;
    private NemconDataSource orders;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void open(@TempDir Path folder) throws SQLException {
        database = combination.newDatabase();
        database.empty();
        try (Connection connection = database.connect()) {
            for (String statement : database.accounts()) {
                execute(connection, statement);
            }
        }
        boolean local = combination.mode() == Mode.LOCAL;
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(local ? DecidedBy.AUTO : DecidedBy.GROUP));
        NemconDataSourceBuilder builder =
                NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2);
        orders = (local
                        ? builder.url(database.url())
                                .user(database.user())
                                .password(database.password())
                                .mode(Mode.LOCAL)
                        : database.connectTo(builder, database.url()))
                .build();
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void close() throws SQLException {
        orders.close();
        nemcon.close();
        database.empty();
    }

    @ParameterizedTest
    @EnumSource(Promise.class)
    void behavesAsTheContractSays(Promise promise) throws Exception {
        Contract.Entry entry = Contract.entry(promise, combination);
        if (entry.status() == Contract.Status.HOLDS) {
            verify(promise);
            return;
        }
        long before = balance();
        Throwable failure = catchThrowable(() -> verify(promise));
        assertThat(failure).isInstanceOf(SQLException.class);
        assertThat(entry.status() == Contract.Status.REFUSED ? failure.getMessage() : orders.limits())
                .contains(entry.message());
        assertThat(balance()).isEqualTo(before);
    }

    private void verify(Promise promise) throws Exception {
        try {
            switch (promise) {
                case ATOMICITY -> commitsOrRollsBackWithTheOthers();
                case SAVEPOINTS -> rollsBackToASavepoint();
                case TEMPORARY_TABLES -> usesATemporaryTable();
                case NO_IMPLICIT_COMMIT -> refusesStatementsThatCommit();
                case LOST_CONNECTION -> rollsBackAfterALostConnection();
            }
        } finally {
            if (nemcon.transactionManager().getTransaction() != null) {
                nemcon.userTransaction().rollback();
            }
        }
    }

    private void commitsOrRollsBackWithTheOthers() throws Exception {
        long before = balance();
        XAResource veto = mock(XAResource.class);
        when(veto.prepare(any())).thenThrow(new XAException(XAException.XA_RBROLLBACK));

        beginWithdrawal();
        enlist(veto);
        assertThatThrownBy(nemcon.userTransaction()::commit).isInstanceOf(RollbackException.class);
        assertThat(balance()).isEqualTo(before);

        beginWithdrawal();
        enlist(mock(XAResource.class));
        nemcon.userTransaction().commit();
        assertThat(balance()).isEqualTo(before - 1);
    }

    private void rollsBackToASavepoint() throws Exception {
        long before = balance();
        beginWithdrawal();
        enlist(mock(XAResource.class));
        try (Connection connection = orders.getConnection()) {
            Savepoint savepoint = connection.setSavepoint();
            execute(connection, WITHDRAW);
            connection.rollback(savepoint);
        }
        nemcon.userTransaction().commit();

        assertThat(balance()).isEqualTo(before - 1);
    }

    private void usesATemporaryTable() throws Exception {
        long before = balance();
        String create =
                switch (combination.product()) {
                    case "H2" -> "create local temporary table amount (n int)";
                    case "Derby" -> "declare global temporary table amount (n int) not logged";
                    default -> "create temporary table amount (n int)";
                };
        String table = combination.product().equals("Derby") ? "session.amount" : "amount";
        nemcon.userTransaction().begin();
        try (Connection connection = orders.getConnection()) {
            execute(connection, create);
            execute(connection, "insert into " + table + " values (3)");
            execute(connection, "update account set balance = balance - (select n from " + table + ") where id = 1");
        }
        nemcon.userTransaction().commit();

        assertThat(balance()).isEqualTo(before - 3);
    }

    private void refusesStatementsThatCommit() throws Exception {
        long before = balance();
        List<String> statements = new ArrayList<>(database.committing());
        statements.add("commit");
        for (String statement : statements) {
            beginWithdrawal();
            try (Connection connection = orders.getConnection()) {
                assertThatThrownBy(() -> execute(connection, statement), statement)
                        .hasMessageContaining("refused");
            }
            nemcon.userTransaction().rollback();

            assertThat(balance()).as(statement).isEqualTo(before);
        }
    }

    private void rollsBackAfterALostConnection() throws Exception {
        long before = balance();
        beginWithdrawal();
        enlist(mock(XAResource.class));
        try (Connection connection = orders.getConnection()) {
            if (database.traits().contains(Trait.SERVER)) {
                database.kill(database.backendOf(connection));
            } else {
                connection.unwrap(EngineConnection.class).abort(Runnable::run);
            }
        }

        assertThatThrownBy(nemcon.userTransaction()::commit).isInstanceOf(RollbackException.class);
        assertThat(balance()).isEqualTo(before);
    }

    private void beginWithdrawal() throws Exception {
        nemcon.userTransaction().begin();
        try (Connection connection = orders.getConnection()) {
            execute(connection, WITHDRAW);
        }
    }

    private void enlist(XAResource other) throws Exception {
        nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("other", other));
    }

    private long balance() throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select balance from account where id = 1")) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
