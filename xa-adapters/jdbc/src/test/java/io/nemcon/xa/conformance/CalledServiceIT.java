package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a service with a pool of one connection holds between the calls of its callers' transactions. */
@ParameterizedClass
@EnumSource(
        value = DatabaseAndMode.class,
        mode = EnumSource.Mode.MATCH_ALL,
        names = "(POSTGRES|MYSQL|MARIADB|H2)_(TWO_PHASE|UNDO)")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CalledServiceIT {

    private static final String READ = "select balance from account where id = 1";
    private static final String WRITE = "update account set balance = balance + 1 where id = 1";

    @Parameter
    private DatabaseAndMode combination;

    private final List<Transaction> open = new ArrayList<>();
    private ConformanceDatabase database;
    private LedgerNode node;
    private Nemcon caller;
    private Nemcon service;
    private NemconDataSource source;

    /** A transaction of the caller, which no thread has. */
    private record Order(Transaction transaction, TransactionContext context) {}

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path folder) throws Exception {
        database = combination.newDatabase(folder);
        database.reset();
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        database.installModeSchema();
        node = new LedgerNode(
                Host.real(),
                LedgerNodeConfig.forGroup(),
                new LocalLog(LocalLogConfig.of(folder.resolve("node"))),
                cause -> {});
        node.start();
        node.leading().get(1, TimeUnit.MINUTES);
        caller = openClient("caller");
        service = openClient("service");
        source = combination
                .createLogin(database)
                .configure(NemconDataSource.builder(service, "stock"))
                .maximumPoolSize(1)
                .connectionTimeout(Duration.ofSeconds(1))
                .examine(false)
                .build();
    }

    private Nemcon openClient(String name) {
        // The service joins by the bare context, without a client that numbers the calls.
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).acceptedRisks("unnumbered-call");
        return HostedClient.open(Host.real(), config, node.channel(name));
    }

    @AfterEach
    void rollBack() throws SystemException {
        for (Transaction transaction : open) {
            transaction.rollback();
        }
        open.clear();
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() throws SQLException {
        source.close();
        service.close();
        caller.close();
        node.close();
        database.reset();
        database.shutDown();
    }

    @Test
    void aReaderGivesItsConnectionBackAndItsHandleContinuesInTheTransaction() throws Exception {
        Order first = begin();
        Connection kept = call(first, Connection.TRANSACTION_READ_COMMITTED, () -> {
            Connection connection = source.getConnection();
            query(connection, READ);
            return connection;
        });
        Order second = begin();
        call(second, Connection.TRANSACTION_READ_COMMITTED, () -> update(WRITE));
        commit(second);
        int committed = committedBalance();

        assertThat(call(first, Connection.TRANSACTION_READ_COMMITTED, () -> {
                    ContractCase.execute(kept, WRITE);
                    return query(kept, READ);
                }))
                .isEqualTo(committed + 1);
        rollBack();
        assertThat(committedBalance()).isEqualTo(committed);
    }

    @Test
    void aRowLockASnapshotASavepointOrAnOpenStatementKeepsTheConnection() throws Exception {
        assertKeepsConnection(
                Connection.TRANSACTION_READ_COMMITTED, () -> query(source.getConnection(), READ + " for update"));
        assertKeepsConnection(Connection.TRANSACTION_REPEATABLE_READ, () -> query(source.getConnection(), READ));
        assertKeepsConnection(
                Connection.TRANSACTION_READ_COMMITTED,
                () -> source.getConnection().setSavepoint());
        assertKeepsConnection(
                Connection.TRANSACTION_READ_COMMITTED,
                () -> source.getConnection().createStatement().executeQuery(READ));
    }

    private void assertKeepsConnection(int isolation, Callable<?> work) throws Exception {
        call(begin(), isolation, work);
        assertThatThrownBy(() -> call(begin(), isolation, source::getConnection))
                .isInstanceOf(SQLTransientConnectionException.class);
        rollBack();
    }

    @Test
    void aHigherIsolationLevelIsAppliedAfterAReadAndRefusedAfterAWrite() throws Exception {
        Order reading = begin();
        call(reading, Connection.TRANSACTION_READ_COMMITTED, () -> query(source.getConnection(), READ));
        assertThat(call(reading, Connection.TRANSACTION_SERIALIZABLE, () -> {
                    query(source.getConnection(), READ);
                    return source.getConnection().getTransactionIsolation();
                }))
                .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
        commit(reading);

        Order writing = begin();
        call(writing, Connection.TRANSACTION_READ_COMMITTED, () -> update(WRITE));
        assertThatThrownBy(() -> call(writing, Connection.TRANSACTION_SERIALIZABLE, () -> update(WRITE)))
                .hasMessageContaining("asks for a higher isolation level");
    }

    /** A listener's transaction begins in its own process, and is otherwise like a call. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMethodOfAListenerGetsAHigherIsolationLevelAfterARead(boolean commits) throws Exception {
        int before = committedBalance();
        service.transactionManager().begin();
        open.add(service.transactionManager().getTransaction());
        control().surroundMethods();
        inMethod(
                new BranchSettings(Connection.TRANSACTION_READ_COMMITTED, true),
                () -> query(source.getConnection(), READ));
        assertThat(inMethod(new BranchSettings(Connection.TRANSACTION_REPEATABLE_READ, false), () -> {
                    update(WRITE);
                    return source.getConnection().getTransactionIsolation();
                }))
                .isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
        open.clear();
        if (commits) {
            service.transactionManager().commit();
        } else {
            service.transactionManager().rollback();
        }
        await().until(() -> committedBalance() == before + (commits ? 1 : 0));
    }

    @Test
    void aReadOnlyMethodCannotWriteIfItsDriverWouldRefuseThat() throws Exception {
        if (!combination.name().matches("POSTGRES_.*|MYSQL_TWO_PHASE")) { // Undo mode uses MariaDB's driver.
            callReadOnly(begin(), WRITE);
            return;
        }
        boolean isPostgres = combination.name().startsWith("POSTGRES");
        if (isPostgres) {
            try (Connection connection = database.connect()) {
                ContractCase.execute(
                        connection,
                        "create function deposit() returns int language sql as '" + WRITE + " returning id'");
                ContractCase.execute(connection, "create view deposited as select deposit() as id");
            }
        }
        List<String> writes = isPostgres
                ? List.of(
                        WRITE,
                        "with changed as (" + WRITE + " returning id) select id from changed",
                        "select deposit()",
                        "select id from deposited",
                        "savepoint own; " + WRITE)
                : List.of(WRITE, "with one as (select 1) " + WRITE);
        for (String write : writes) {
            assertThatThrownBy(() -> callReadOnly(begin(), write))
                    .as(write)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            refusal -> assertThat(refusal.getSQLState()).isEqualTo("25006"));
            rollBack();
        }
    }

    @Test
    void aStoredRoutineCannotWriteForAReadOnlyMethodOnMySql() throws Exception {
        if (!combination.name().equals("MYSQL_TWO_PHASE")) {
            return; // PostgreSQL refuses the statement itself, and the other drivers ignore the read-only mode.
        }
        try (Connection connection = database.connect()) {
            ContractCase.execute(connection, "create procedure deposit() " + WRITE);
            ContractCase.execute(connection, "create procedure look() " + READ);
            ContractCase.execute(
                    connection, "create function paid() returns int deterministic begin " + WRITE + "; return 1; end");
            ContractCase.execute(connection, "create view deposited as select paid() as id");
        }
        int before = committedBalance();
        Order reading = begin();
        callReadOnly(reading, "call look()");
        call(reading, Connection.TRANSACTION_READ_COMMITTED, () -> update(WRITE));
        commit(reading);
        await().until(() -> committedBalance() == before + 1);

        for (String write : List.of("call deposit()", "select id from deposited")) {
            Order writing = begin();
            callReadOnly(writing, write);

            assertThatThrownBy(() -> commit(writing)).as(write).isInstanceOf(RollbackException.class);
            assertThat(committedBalance()).isEqualTo(before + 1);
        }
    }

    @Test
    void aTransactionCanWriteAgainAfterItsReadOnlyMethod() throws Exception {
        int before = committedBalance();
        Order order = begin();
        call(order, Connection.TRANSACTION_READ_COMMITTED, () -> update(WRITE));
        callReadOnly(order, "select replace('a', 'a', 'b')");
        assertThatThrownBy(() -> callReadOnly(order, () -> {
                    try (PreparedStatement unbound =
                            source.getConnection().prepareStatement("select replace('a', 'a', ?)")) {
                        return unbound.execute();
                    }
                }))
                .isInstanceOf(SQLException.class);
        call(order, Connection.TRANSACTION_READ_COMMITTED, () -> update(WRITE));
        callReadOnly(order, "select replace('a', 'a', 'b')");
        commit(order);

        await().until(() -> committedBalance() == before + 2);
    }

    private void callReadOnly(Order order, String sql) throws Exception {
        callReadOnly(order, () -> {
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    private void callReadOnly(Order order, Callable<?> work) throws Exception {
        BranchSettings readOnly = new BranchSettings(BranchSettings.DEFAULT_ISOLATION, true);
        call(order, Connection.TRANSACTION_READ_COMMITTED, () -> inMethod(readOnly, work));
    }

    @Test
    void aCallKnowsWhetherItHasWrittenWhateverEarlierCallsDid() throws Exception {
        Order order = begin();
        assertThat(writes(order, () -> query(source.getConnection(), READ))).isFalse();
        assertThat(writes(order, () -> update(WRITE))).isTrue();
        assertThat(writes(order, () -> query(source.getConnection(), READ))).isFalse();
    }

    private boolean writes(Order order, Callable<?> work) throws Exception {
        return call(order, Connection.TRANSACTION_READ_COMMITTED, () -> {
            BooleanSupplier written = control().watchWrites();
            work.call();
            return written.getAsBoolean();
        });
    }

    private Order begin() throws Exception {
        caller.transactionManager().begin();
        TransactionContext context = caller.propagation().require();
        Transaction transaction = caller.transactionManager().suspend();
        open.add(transaction);
        return new Order(transaction, context);
    }

    private void commit(Order order) throws Exception {
        open.remove(order.transaction());
        order.transaction().commit();
    }

    @SuppressWarnings("try") // The scope only has to be closed.
    private <T> T call(Order order, int isolation, Callable<T> work) throws Exception {
        try (JoinedScope scope = service.propagation().join(order.context())) {
            return inMethod(new BranchSettings(isolation, false), work);
        }
    }

    private <T> T inMethod(BranchSettings settings, Callable<T> work) throws Exception {
        Runnable endMethod = control().beginMethod(settings, resource -> true);
        try {
            return work.call();
        } finally {
            endMethod.run();
        }
    }

    private TransactionControl control() throws SystemException {
        return TransactionControl.of(service.transactionManager().getTransaction());
    }

    private int update(String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    private int committedBalance() throws SQLException {
        try (Connection connection = database.connect()) {
            return query(connection, READ);
        }
    }

    private static int query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }
}
