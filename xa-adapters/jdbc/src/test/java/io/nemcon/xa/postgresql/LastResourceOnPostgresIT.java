package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.Position;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Tests when PostgreSQL qualifies as the last resource, what it records in that role, and which failures it survives.
 */
class LastResourceOnPostgresIT {

    private static final String DATABASE = "last_resource";

    private final String url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
    private final FakeTransactions transactions = new FakeTransactions();
    private final FakeRegistrar registrar = new FakeRegistrar();
    private final List<AutoCloseable> closeables = new ArrayList<>();
    private int lastRowId;

    @BeforeEach
    void createTable() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        TestPostgres.execute(url, "drop schema if exists nemcon_tx cascade", "create table item (id int primary key)");
        transactions.lastResourceCommitEnabled = true;
    }

    @AfterEach
    void close() throws Exception {
        for (int i = closeables.size() - 1; i >= 0; i--) {
            closeables.get(i).close();
        }
    }

    private NemconDataSource open(NemconDataSourceBuilder builder) throws SQLException {
        NemconDataSource source = builder.examine(false).build();
        closeables.add(source);
        return source;
    }

    private NemconDataSourceBuilder builder() {
        return NemconDataSource.builder(transactions, registrar, "orders");
    }

    private HikariDataSource newApplicationPool(int size) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(size);
        closeables.add(pool);
        return pool;
    }

    private Transaction insertInNewTransaction(NemconDataSource source) throws SQLException {
        Transaction transaction = transactions.begin();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into item values (" + ++lastRowId + ")");
        }
        transactions.suspend();
        return transaction;
    }

    private OnePhaseEnd commitAsLastResource(NemconDataSource source) throws SQLException {
        Branch branch = insertInNewTransaction(source).branch("orders");
        assertThat(branch.lastResourceRefusal()).isEmpty();
        OnePhaseEnd result = branch.decide();
        branch.release();
        return result;
    }

    private Finding checkLastResourceEligibility(boolean mustDecide) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return DecisionCheck.checkLastResourceUse(new PostgresDecisionTable(), connection, mustDecide);
        }
    }

    @Test
    void serverIsLastResourceUntilReplicationSlotIsCreated() throws Exception {
        assertThat(checkLastResourceEligibility(false).words()).startsWith("this database");
        NemconDataSource orders = open(builder().url(url).maximumPoolSize(2));
        assertThat(commitAsLastResource(orders)).isEqualTo(OnePhaseEnd.COMMITTED);

        TestPostgres.executeAsSuperuser(url, "select pg_create_physical_replication_slot('standby')");
        try {
            // Forces new connections, as a restart does.
            orders.unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
            Branch branch = insertInNewTransaction(orders).branch("orders");

            assertThat(branch.lastResourceRefusal().orElseThrow())
                    .contains("has a standby or a physical replication slot");
            assertThat(branch.canDecide()).isFalse();
            assertThat(checkLastResourceEligibility(false).words())
                    .startsWith("the group")
                    .contains("standby");
            assertThat(checkLastResourceEligibility(true).words()).contains("weaker", "asynchronous standby");
            assertThat(checkLastResourceEligibility(true).verdict()).isEqualTo(Finding.Verdict.NOTE);
            branch.release();
        } finally {
            TestPostgres.executeAsSuperuser(url, "select pg_drop_replication_slot('standby')");
        }
    }

    @Test
    void preparedBranchKeepsItsLastResourceTagAcrossServerCrash() throws Exception {
        NemconDataSource orders = open(builder().url(url));
        DeciderTag stock = DeciderTag.of(new ResourceName("stock"));
        List<DeciderTag> tags = List.of(stock, DeciderTag.GROUP, DeciderTag.UNKNOWN, stock);
        List<Branch> branches = new ArrayList<>();
        for (DeciderTag tag : tags) {
            Branch branch = insertInNewTransaction(orders).branch("orders");
            branch.prepare(tag);
            branches.add(branch);
        }
        assertThat(registrar.resource("orders").prepared())
                .extracting(Listed::decider)
                .isEqualTo(tags);

        TestPostgres.crash(url);
        registrar.resource("orders").close();

        assertThat(registrar.resource("orders").prepared())
                .extracting(Listed::decider)
                .isEqualTo(tags);
        for (Branch branch : branches) {
            assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
            branch.release();
        }
    }

    @Test
    void decisionLookupReturnsOtherBranchesAndLaterTransactionId() throws Exception {
        Transaction transaction = insertInNewTransaction(open(builder().url(url)));
        Branch branch = transaction.branch("orders");
        List<DecidedBranch> others = List.of(new DecidedBranch(new ResourceName("stock"), 7, new Witness("731/1")));
        branch.decide(others);
        branch.release();

        DecisionRecords.Committed found = (DecisionRecords.Committed)
                registrar.resource("orders").decisions().ask(transaction.gtrid, true);

        assertThat(found.branches()).isEqualTo(others);
        assertThat(found.position().number())
                .isGreaterThan(branch.decisionWitness().withoutTimeline().number());
    }

    @Test
    void droppedDecisionTableRollsBackOneTransactionAndIsRecreated() throws Exception {
        NemconDataSource orders = open(builder().url(url).maximumPoolSize(1));
        commitAsLastResource(orders);
        Branch branch = insertInNewTransaction(orders).branch("orders");
        assertThat(branch.lastResourceRefusal()).isEmpty();
        TestPostgres.execute(url, "drop schema nemcon_tx cascade");

        assertThat(branch.decide().ended()).isEqualTo(Ended.ROLLED_BACK);
        branch.release();

        assertThat(commitAsLastResource(orders)).isEqualTo(OnePhaseEnd.COMMITTED);
        assertThat(TestPostgres.selectValue(url, "select count(*) from item")).isEqualTo("2");
    }

    /**
     * A recovery agent considered the application dead, and had the other branches rolled back. The row that recorded
     * this was dropped with the table.
     */
    @Test
    void pausedApplicationCannotCommitAfterDecisionTableWasRecreated() throws Exception {
        Transaction transaction = insertInNewTransaction(open(builder().url(url)));
        Branch branch = transaction.branch("orders");
        assertThat(branch.lastResourceRefusal()).isEmpty();
        assertThat(registrar.resource("orders").decidedToCommit(transaction.gtrid))
                .isFalse();
        TestPostgres.execute(
                url, "drop schema nemcon_tx cascade", new PostgresDecisionTable().createAndGrantSql("public"));

        assertThat(branch.decide().ended()).isEqualTo(Ended.ROLLED_BACK);
        branch.release();
        assertThat(TestPostgres.selectValue(url, "select count(*) from item")).isEqualTo("0");
    }

    @Test
    void decisionTableIsCreatedAgainOverApplicationPool() throws Exception {
        NemconDataSource orders =
                open(builder().dataSource(newApplicationPool(3)).maximumPoolSize(1));
        commitAsLastResource(orders);
        TestPostgres.execute(url, "drop schema nemcon_tx cascade");

        assertThat(commitAsLastResource(orders).ended()).isEqualTo(Ended.ROLLED_BACK);
        assertThat(commitAsLastResource(orders)).isEqualTo(OnePhaseEnd.COMMITTED);
    }

    @Test
    void recoveryReconnectsWhileTransactionsHoldRestOfApplicationPool() throws Exception {
        NemconDataSource orders = open(builder().dataSource(newApplicationPool(3)));
        Transaction first = insertInNewTransaction(orders);
        Transaction second = insertInNewTransaction(orders);
        assertThat(first.branch("orders").lastResourceRefusal()).isEmpty();
        String others =
                "select count(pg_terminate_backend(pid)) from pg_stat_activity where state = 'idle' and datname ="
                        + " current_database() and pid <> pg_backend_pid()";
        assertThat(TestPostgres.selectValue(url, others))
                .as("the reserved one breaks")
                .isEqualTo("1");

        await().ignoreExceptions().until(() -> !registrar.resource("orders").decidedToCommit(second.gtrid));

        first.branch("orders").release();
        second.branch("orders").release();
    }

    /**
     * Returns whether the ledger has recorded this database for the resource. It presents a third database identity,
     * which the ledger compares but does not store, and reads the refusal.
     */
    private static boolean isResourceBoundToDatabase(Nemcon nemcon, ResourceName resource, String database) {
        Position<RuntimeException> third = new Position<>() {
            @Override
            public long take() {
                return Long.MAX_VALUE;
            }

            @Override
            public boolean isLasting() {
                return false;
            }

            @Override
            public String database() {
                return "a third one";
            }
        };
        return ParticipantAgent.of(nemcon).refusal(resource, third).contains(database);
    }

    /** This happens when tests use a throwaway database server, but keep their ledger. */
    @Test
    void applicationPoolOnDatabaseUnknownToCoordinatorCommitsWithoutCommitMarker() throws Exception {
        TestPostgres.resetDatabase("known_before");
        // A ledger with only one resource would accept the new database.
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url("jdbc:h2:mem:stock_beside_orders")
                        .build()) {
            PGSimpleDataSource before = new PGSimpleDataSource();
            before.setUrl(TestPostgres.ownerUrl("known_before", TestPostgres.port()));
            try (NemconDataSource first = NemconDataSource.builder(nemcon, "orders")
                    .dataSource(before)
                    .build()) {
                await().until(() -> isResourceBoundToDatabase(nemcon, first.name(), "known_before"));
            }
            NemconDataSource orders = open(
                    NemconDataSource.builder(transactions, RecoveryRegistrar.of(ParticipantAgent.of(nemcon)), "orders")
                            .dataSource(newApplicationPool(3)));
            Branch branch = insertInNewTransaction(orders).branch("orders");

            assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
            assertThat(branch.decisionWitness()).isEqualTo(Witness.NONE);
            branch.release();
            orders.close();
        }
    }

    @Test
    void applicationPoolOfOneConnectionStillAllowsOnePhaseCommit() throws Exception {
        NemconDataSource orders =
                open(builder().dataSource(newApplicationPool(1)).verifyTimeout(Duration.ofSeconds(1)));
        Branch branch = insertInNewTransaction(orders).branch("orders");

        assertThat(branch.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        branch.release();
    }
}
